package peers

import (
	"context"
	"log/slog"
	"maps"
	"time"
)

const (
	// bootInterval is 2 s in rqlite; short, so that a cluster forms soon.
	bootInterval = 200 * time.Millisecond
	// joinTimeout leaves room for the leader's 5 s for a removal and 10 s for AddVoter.
	joinTimeout = 16 * time.Second
)

// boot looks for a cluster only at startup, so a removed node rejoins only if it restarts.
func (p *Peers) boot(ctx context.Context) {
	if p.options.KeepsOut && !p.core.WasEmpty() {
		return
	}
	mayBeFounder := false
	for {
		// A leader's last message to a removed member can reach the empty node that took its address. A founder
		// that was removed since the last check is unlisted too, but must stay out.
		isStranger := p.core.WasEmpty() && !mayBeFounder && !p.core.Lists(p.options.NodeID)
		if _, leader := p.core.Leader(); leader != "" && !isStranger {
			return
		}
		if p.joinThroughSeeds(ctx) {
			return
		}
		p.notifySeeds(ctx)
		mayBeFounder = p.options.BootstrapExpect > 0
		select {
		case <-ctx.Done():
			return
		case <-time.After(bootInterval):
		}
	}
}

func (p *Peers) joinThroughSeeds(ctx context.Context) bool {
	request := message{Kind: join, ID: p.options.NodeID, Address: p.core.Address(), Votes: p.options.Votes}
	for _, seed := range p.options.Seeds {
		if seed == p.Beside(p.core.Address()) || ctx.Err() != nil {
			continue
		}
		if err := p.joinThrough(ctx, seed, request); err != nil {
			slog.Debug("join", "seed", seed, "error", err)
			continue
		}
		slog.Info("joined", "seed", seed)
		return true
	}
	return false
}

func (p *Peers) joinThrough(ctx context.Context, seed string, request message) error {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	result, err := p.roundTrip(ctx, seed, request)
	if err != nil && result.Leader != "" {
		_, err = p.roundTrip(ctx, result.Leader, request)
	}
	return err
}

// notifySeeds notifies every seed, and this node itself, that it has no cluster.
func (p *Peers) notifySeeds(ctx context.Context) {
	if p.options.BootstrapExpect == 0 {
		return
	}
	notice := message{Kind: notify, ID: p.options.NodeID, Address: p.core.Address()}
	p.noticed(notice.ID, notice.Address)
	for _, seed := range p.options.Seeds {
		if seed == p.Beside(notice.Address) || ctx.Err() != nil {
			continue
		}
		if _, err := p.roundTrip(ctx, seed, notice); err != nil {
			slog.Debug("notice", "seed", seed, "error", err)
		}
	}
}

// noticed bootstraps the cluster once enough empty nodes are known. Raft refuses that on a node with
// data.
func (p *Peers) noticed(id, address string) {
	_, leader := p.core.Leader()
	p.mu.Lock()
	defer p.mu.Unlock()
	if expected := p.options.BootstrapExpect; expected == 0 || leader != "" || len(p.waiting) >= expected {
		return
	}
	p.waiting[id] = address
	if len(p.waiting) < p.options.BootstrapExpect {
		return
	}
	if err := p.core.Found(maps.Clone(p.waiting)); err != nil {
		slog.Info("no new cluster", "error", err)
	}
}

// Leave takes this node out of the cluster, as -raft-cluster-remove-shutdown does at every stop. The search for a cluster
// ends first.
func (p *Peers) Leave() {
	p.stop()
	var err error
	if p.core.IsLeader() {
		err = p.core.RemoveServer(p.options.NodeID)
	} else {
		leader, _ := p.core.Leader()
		ctx, cancel := context.WithTimeout(context.Background(), joinTimeout)
		defer cancel()
		// A node needs no credentials to remove itself.
		_, err = p.roundTrip(ctx, p.Beside(leader), message{Kind: leave, ID: p.options.NodeID})
	}
	if err != nil {
		slog.Info("not taken out of the cluster", "error", err)
	}
}
