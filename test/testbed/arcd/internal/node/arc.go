package node

import (
	"fmt"
	"log/slog"
	"os"
	"runtime"
	"time"

	"raftcluster.dev/testbed/arcd/internal/admin"
	"raftcluster.dev/testbed/arcd/internal/consensus"
	"raftcluster.dev/testbed/arcd/internal/control"
	"raftcluster.dev/testbed/arcd/internal/coordinator"
	"raftcluster.dev/testbed/arcd/internal/registry"
	"raftcluster.dev/testbed/arcd/internal/table"
)

const (
	// apiAddress is what Arc reports in Kubernetes, where it listens on all addresses.
	apiAddress = ":8000"
	// rejoinInterval is Arc's, at time scale 1.
	rejoinInterval = 5 * time.Second
)

func (n *Node) startArc(startedAt time.Time) error {
	n.logGeneratedToken()
	var cluster *admin.Cluster
	var peers *coordinator.Coordinator
	if n.options.Clustered {
		var err error
		if cluster, peers, err = n.startCluster(startedAt); err != nil {
			return err
		}
	}
	var inCluster control.Options
	if peers != nil {
		inCluster = control.Options{Core: cluster.Core, Links: n.links, Leave: peers.Leave}
	}
	if err := n.startControl(inCluster); err != nil {
		return err
	}
	api, err := admin.Start(admin.Options{
		NodeID: n.options.NodeID, BindAddr: n.options.HTTPAddr,
		TLSCert: n.options.TLSCert, TLSKey: n.options.TLSKey,
		Tokens:  admin.Tokens{Enabled: n.options.Auth, Admin: n.options.AdminToken, Read: n.options.ReadToken},
		Cluster: cluster, Faults: n.faults, Requests: n.requests, StartedAt: startedAt,
		Generation: n.options.Generation, Clock: n.clock,
	})
	if err != nil {
		return err
	}
	n.leave = func() { n.leaveArc(api, peers) }
	return nil
}

// logGeneratedToken prints the token once, in colour as Arc does, on the node that starts the cluster.
func (n *Node) logGeneratedToken() {
	o := n.options
	if _, err := os.Stat(o.DataDir); err != nil && o.Bootstrap && o.GeneratedToken != "" {
		fmt.Fprintf(os.Stderr, "\033[1m  Admin API token: %s\033[0m\n", o.GeneratedToken)
	}
}

func (n *Node) startCluster(startedAt time.Time) (*admin.Cluster, *coordinator.Coordinator, error) {
	o := n.options
	peers := registry.New(table.Node{
		ID: o.NodeID, Role: o.Role, ClusterName: o.ClusterName, Address: o.CoordinatorAdvertise,
		APIAddress: apiAddress, Version: o.Generation.Release(), Cores: runtime.NumCPU(),
	}, startedAt, n.clock)
	nodes := table.New(peers, o.Generation)
	cluster := &admin.Cluster{Registry: peers, Table: nodes, HeartbeatInterval: o.HeartbeatInterval}
	if o.DataDir == "" {
		return cluster, nil, nil
	}
	core, err := consensus.Start(n.raft(), nodes)
	if err != nil {
		return nil, nil, err
	}
	cluster.Core = core
	n.onStop(core.Stop)
	talk, err := coordinator.Start(coordinator.Options{
		BindAddr: o.CoordinatorAddr, Seeds: o.Seeds, HeartbeatInterval: o.HeartbeatInterval,
		RejoinInterval: time.Duration(float64(rejoinInterval) * o.TimeScale), Generation: o.Generation, Links: n.links,
	}, peers, nodes, core)
	if err != nil {
		return nil, nil, err
	}
	n.onStop(talk.Stop)
	return cluster, talk, nil
}

// raft returns the Raft options from the flags, for every store.
func (n *Node) raft() consensus.Options {
	o := n.options
	return consensus.Options{
		NodeID: o.NodeID, BindAddr: o.RaftAddr, Advertise: o.RaftAdvertise, DataDir: o.DataDir,
		Bootstrap: o.Bootstrap, TimeScale: o.TimeScale, CommitTimeout: o.CommitTimeout, Generation: o.Generation, Links: n.links,
		LogLevel: o.RaftLogLevel, LogOutput: os.Stderr,
	}
}

// leaveArc does what Arc does on SIGTERM: not ready, a delay, no more requests, leave notices.
func (n *Node) leaveArc(api *admin.Server, peers *coordinator.Coordinator) {
	api.NotReady()
	if n.options.LeaveGracefully {
		time.Sleep(n.options.LeaveDelay)
	}
	api.Stop()
	if n.options.LeaveGracefully && peers != nil {
		slog.Info("leaving")
		peers.Leave()
	}
}
