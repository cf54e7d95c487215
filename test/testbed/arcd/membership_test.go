package main

import (
	"slices"
	"testing"
)

const (
	writer0 = "arc-writer-0"
	writer1 = "arc-writer-1"
	writer2 = "arc-writer-2"
	reader0 = "arc-reader-0"
	reader1 = "arc-reader-1"
	reader2 = "arc-reader-2"
)

func TestALeavingFollowerIsRemovedEverywhere(t *testing.T) {
	c := form(t, writer0, reader0, reader1)
	if code := c.nodes[reader1].terminate(); code != 0 {
		t.Errorf("exit code %d", code)
	}
	c.awaitMembers([]string{writer0, reader0}, writer0, reader0)
}

func TestALeavingLeaderStaysInTheConfiguration(t *testing.T) {
	all := []string{reader0, reader1, writer0}
	c := form(t, all...)
	leaving := c.leader(all...)
	left := slices.DeleteFunc(slices.Clone(all), func(id string) bool { return id == leaving.id })
	if code := leaving.terminate(); code != 0 {
		t.Errorf("exit code %d", code)
	}
	leader := c.leader(left...)
	v := leader.mustView()
	if !slices.Equal(v.configured(), all) {
		t.Errorf("configuration %v", v.configured())
	}
	if !slices.Equal(v.registered(), left) {
		t.Errorf("registry %v", v.registered())
	}
	leader.expectRemoved(leaving.id)
	c.awaitMembers(left, left...)
}

func TestWithoutAGracefulLeaveTheVoterStays(t *testing.T) {
	c := form(t, writer0, reader0, reader1)
	node := c.nodes[reader1]
	node.crash()
	node.flags = append(node.flags, "--leave=none")
	node.start()
	c.awaitMembers([]string{writer0, reader0, reader1}, reader1)
	if code := node.terminate(); code != 0 {
		t.Errorf("exit code %d", code)
	}
	c.awaitMembers([]string{writer0, reader0, reader1}, writer0, reader0)
}

func TestACrashedVoterContinuesWithAndWithoutItsState(t *testing.T) {
	c := form(t, writer0, reader0, reader1)
	all := []string{writer0, reader0, reader1}
	term := c.nodes[writer0].mustView().Raft.Stats["term"]
	for _, forgets := range []bool{false, true} {
		c.nodes[reader1].crash()
		if forgets {
			c.nodes[reader1].forget()
		}
		c.nodes[reader1].start()
		c.awaitMembers(all, all...)
	}
	if now := c.nodes[writer0].mustView().Raft.Stats["term"]; now != term {
		t.Errorf("term went from %s to %s", term, now)
	}
}

func TestAWholeClusterRestartsWithItsState(t *testing.T) {
	all := []string{writer0, reader0, reader1}
	c := form(t, all...)
	for _, node := range c.nodes {
		node.crash()
	}
	for _, node := range c.nodes {
		node.start()
	}
	c.awaitMembers(all, all...)
}

func TestHeartbeatsKeepPeersHealthyAndSilenceKillsThem(t *testing.T) {
	c := formWith(t, []string{"ARCD_HEARTBEAT_INTERVAL=100ms"}, writer0, reader0, reader1)
	observer := c.nodes[writer0]
	stateOf := func(id string) string {
		for _, node := range observer.mustView().Nodes {
			if node.ID == id && (id == writer0) == node.LastHeartbeat.IsZero() {
				return node.State
			}
		}
		return "not heard from"
	}
	for _, id := range []string{writer0, reader0, reader1} {
		eventually(t, id+" is healthy", func() bool { return stateOf(id) == "healthy" })
	}
	c.nodes[reader1].crash()
	eventually(t, "a crashed node is dead", func() bool { return stateOf(reader1) == "dead" })
	if others := stateOf(reader0); others != "healthy" {
		t.Errorf("a live node is %s", others)
	}
	observer.expect("GET", "/api/v1/cluster/health", asReader, 200,
		`{"health_checker":{"check_interval_ms":100,"check_timeout_ms":3000,"running":true,"unhealthy_threshold":3},"healthy":2,"total":3,"unhealthy":1}`)
	c.awaitMembers([]string{writer0, reader0, reader1}, writer0)
}

func TestStepDownMovesTheLeader(t *testing.T) {
	c := form(t, writer0, reader0, reader1)
	if status, body := c.nodes[writer0].control("POST", "/step-down", ""); status != 200 {
		t.Fatalf("%d %s", status, body)
	}
	c.leader(reader0, reader1)
	if status, _ := c.nodes[writer0].control("POST", "/step-down", ""); status != 409 {
		t.Errorf("a follower stepped down with %d", status)
	}
}
