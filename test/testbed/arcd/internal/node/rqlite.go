package node

import (
	"log/slog"
	"net"
	"time"

	"raftcluster.dev/testbed/arcd/internal/consensus"
	"raftcluster.dev/testbed/arcd/internal/control"
	"raftcluster.dev/testbed/arcd/internal/peers"
	"raftcluster.dev/testbed/arcd/internal/rqlite"
	"raftcluster.dev/testbed/arcd/internal/table"
)

// rqliteHeartbeat is rqlite's heartbeat timeout at time scale 1; its other times are Arc's.
const rqliteHeartbeat = time.Second

func (n *Node) startRqlite() error {
	o := n.options
	users, err := rqlite.ReadUsers(o.UsersFile)
	if err != nil {
		return err
	}
	settings := n.raft()
	settings.HeartbeatTimeout = rqliteHeartbeat
	// Nothing is ever written into this table.
	core, err := consensus.Start(settings, table.New(nil, o.Generation))
	if err != nil {
		return err
	}
	n.onStop(core.Stop)
	others, err := peers.Start(peers.Options{
		NodeID: o.NodeID, BindAddr: o.CoordinatorAddr, Seeds: o.Seeds, BootstrapExpect: o.BootstrapExpect, Votes: o.Role != "reader",
		APIAddress: n.clientURL(), Links: n.links,
		MayRemove: func(from peers.Credentials) bool { return users.Allow(from, "remove") },
	}, core)
	if err != nil {
		return err
	}
	n.onStop(others.Stop)
	if err := n.startControl(control.Options{Core: core, Links: n.links, Leave: others.Leave}); err != nil {
		return err
	}
	api, err := rqlite.Start(rqlite.Options{
		NodeID: o.NodeID, BindAddr: o.HTTPAddr, TLSCert: o.TLSCert, TLSKey: o.TLSKey,
		Release: o.RqliteRelease, Users: users, Core: core, Peers: others, Faults: n.faults, Requests: n.requests,
	})
	if err != nil {
		return err
	}
	n.leave = func() { n.leaveAs(api.Stop, others, core) }
	return nil
}

// leaveAs does what rqlite and OpenBao do on SIGTERM: it stops serving, and then transfers leadership
// or removes the node.
func (n *Node) leaveAs(close func(), others *peers.Peers, core *consensus.Core) {
	close()
	if n.options.LeaveGracefully {
		slog.Info("leaving")
		others.Leave()
	} else if core.IsLeader() {
		// Without a successor it just stops.
		core.StepDown()
	}
}

// clientURL is where clients reach this node: the host that it advertises for Raft, and the port of its API.
func (n *Node) clientURL() string {
	scheme := "http://"
	if n.options.TLSCert != "" {
		scheme = "https://"
	}
	host, _, _ := net.SplitHostPort(n.options.RaftAdvertise)
	_, port, _ := net.SplitHostPort(n.options.HTTPAddr)
	return scheme + net.JoinHostPort(host, port)
}
