package main

import (
	"net/http"
	"testing"
)

func TestOnlyTheLeaderTakesRecordsAndTheyOutliveIt(t *testing.T) {
	c := form(t, writer0, reader0, reader1)
	if status, body := c.nodes[writer0].control("PUT", "/records/kept", ""); status != http.StatusOK {
		t.Fatalf("the leader responded %d %s", status, body)
	}
	if status, _ := c.nodes[reader0].control("PUT", "/records/refused", ""); status != http.StatusConflict {
		t.Errorf("a follower responded %d", status)
	}
	c.nodes[writer0].crash()
	if _, body := c.leader(reader0, reader1).control("GET", "/records", ""); body != `["kept"]`+"\n" {
		t.Errorf("the next leader lists %s", body)
	}
}
