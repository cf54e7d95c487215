package node

import (
	"raftcluster.dev/testbed/arcd/internal/consensus"
	"raftcluster.dev/testbed/arcd/internal/control"
	"raftcluster.dev/testbed/arcd/internal/openbao"
	"raftcluster.dev/testbed/arcd/internal/peers"
	"raftcluster.dev/testbed/arcd/internal/table"
)

func (n *Node) startOpenbao() error {
	o := n.options
	settings := n.raft()
	// A fifth of OpenBao's own timeout, to keep tests short.
	settings.HeartbeatTimeout = rqliteHeartbeat
	// Nothing is ever written into this table.
	core, err := consensus.Start(settings, table.New(nil, o.Generation))
	if err != nil {
		return err
	}
	n.onStop(core.Stop)
	others, err := peers.Start(peers.Options{
		NodeID: o.NodeID, BindAddr: o.CoordinatorAddr, Seeds: o.Seeds, BootstrapExpect: o.BootstrapExpect, Votes: o.Role != "reader",
		KeepsOut: true, APIAddress: n.clientURL(), Links: n.links, MayRemove: func(peers.Credentials) bool { return true },
	}, core)
	if err != nil {
		return err
	}
	n.onStop(others.Stop)
	if err := n.startControl(control.Options{Core: core, Links: n.links, Leave: others.Leave}); err != nil {
		return err
	}
	api, err := openbao.Start(openbao.Options{
		NodeID: o.NodeID, BindAddr: o.HTTPAddr, ClusterID: o.ClusterName, APIAddress: n.clientURL(), TLSCert: o.TLSCert, TLSKey: o.TLSKey,
		LoginSubject: o.LoginSubject, LoginAudience: o.LoginAudience,
		Reloaded: o.Reloaded, Token: o.AdminToken, ReadToken: o.ReadToken, Core: core, Peers: others, Faults: n.faults, Requests: n.requests,
	})
	if err != nil {
		return err
	}
	n.leave = func() { n.leaveAs(api.Stop, others, core) }
	return nil
}
