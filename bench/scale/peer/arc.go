package main

import (
	"context"
	"net/http"
	"regexp"
	"time"
)

// arc keeps its connections from one poll to the next.
type arc struct{}

var (
	arcClient = &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{}}
	arcVoter  = regexp.MustCompile(`\{Suffrage:Voter ID:(\S+) Address:[^}]*\}`)
)

func (arc) voters(ctx context.Context, address string) (string, []voter, error) {
	var view struct {
		LocalNodeID string `json:"local_node_id"`
		Raft        struct {
			IsLeader bool `json:"is_leader"`
			Stats    struct {
				LatestConfiguration string `json:"latest_configuration"`
			} `json:"stats"`
		} `json:"raft"`
	}
	if err := call(ctx, arcClient, http.MethodGet, "http://"+address+"/api/v1/cluster", "", &view); err != nil || !view.Raft.IsLeader {
		return "", nil, err
	}
	var voters []voter
	for _, match := range arcVoter.FindAllStringSubmatch(view.Raft.Stats.LatestConfiguration, -1) {
		voters = append(voters, voter{ID: match[1], Name: match[1]})
	}
	return view.LocalNodeID, voters, nil
}

func (arc) remove(ctx context.Context, leader, id string) error {
	return call(ctx, arcClient, http.MethodDelete, "http://"+leader+"/api/v1/cluster/nodes/"+id, "", &struct{}{})
}
