package main

import (
	"strings"
	"testing"
)

// generationB is the variable that selects generation B in formWith.
var generationB = []string{"ARCD_GENERATION=B"}

func TestALeaderOfGenerationBJoinsOnceItIsDeposed(t *testing.T) {
	all := []string{writer0, writer1, writer2}
	c := formWith(t, append([]string{"ARCD_TIME_SCALE=0.5"}, generationB...), all...)
	const joined = "msg=joined"
	// Only a join sets the latch, and a node that bootstrapped has never joined.
	if c.nodes[writer0].hasLogged(joined) {
		t.Fatal("the bootstrap node joined itself")
	}
	if status, body := c.nodes[writer0].control("POST", "/step-down", ""); status != 200 {
		t.Fatalf("%d %s", status, body)
	}
	eventually(t, "the old leader joins", func() bool { return c.nodes[writer0].hasLogged(joined) })
	c.awaitMembers(all, all...)
}

func TestFromGenerationCOnAnIdThatNothingListsIsNotFound(t *testing.T) {
	all := []string{writer0, writer1, reader0}
	c := formWith(t, []string{"ARCD_GENERATION=C"}, all...)
	leader := c.nodes[writer0]
	const nodes = "/api/v1/cluster/nodes/"
	absent := func(id string) string {
		return `{"error":"node ` + id + ` is not a member of the cluster","success":false}`
	}
	before := leader.mustView().lastLogIndex()
	leader.expect("DELETE", nodes+"nosuch", asAdmin, 404, absent("nosuch"))
	leader.expect("DELETE", nodes+"arc%2Dreader%2D0", asAdmin, 404, absent("arc%2Dreader%2D0"))
	if now := leader.mustView().lastLogIndex(); now != before {
		t.Errorf("a refusal wrote %d log entries", now-before)
	}
	// Leadership is checked first.
	c.nodes[writer1].expect("DELETE", nodes+"nosuch", asAdmin, 500, `{"error":"not the leader","success":false}`)

	// A member that is only in the configuration: the dead voter that the endpoint is for.
	if status, body := leader.control("POST", "/nonvoters", `{"id":"arc-ghost-0","address":"ghost:9200"}`); status != 200 {
		t.Fatalf("%d %s", status, body)
	}
	leader.expectRemoved("arc-ghost-0")
	c.nodes[reader0].crash()
	leader.expectRemoved(reader0)
	leader.expect("DELETE", nodes+reader0, asAdmin, 404, absent(reader0))
}

func TestANodeReportsAVersionOfItsGeneration(t *testing.T) {
	for generation, version := range map[string]string{"A": "26.06.3", "B": "26.09.2", "C": "27.01.1"} {
		t.Run(generation, func(t *testing.T) {
			c := formWith(t, []string{"ARCD_GENERATION=" + generation}, writer0)
			_, body, err := c.nodes[writer0].send("GET", "/api/v1/cluster", asAdmin)
			if err != nil || !strings.Contains(body, `"version":"`+version+`"`) {
				t.Errorf("%v %s", err, body)
			}
		})
	}
}
