package coordinator

import (
	"context"
	"errors"
	"time"

	"raftcluster.dev/testbed/arcd/internal/table"
	"raftcluster.dev/testbed/arcd/internal/talk"
)

// The protocol sends one message per connection. Only a join gets a reply.

type messageKind string

const (
	join      messageKind = "join"
	heartbeat messageKind = "heartbeat"
	leave     messageKind = "leave"
)

type message struct {
	Kind messageKind `json:"kind"`
	// Node is the sender; heartbeats and leaves need only its id.
	Node table.Node `json:"node"`
	// RaftAddress is the server address to add; only in a join.
	RaftAddress string `json:"raft_address,omitempty"`
}

// reply is the result of a join: accepted, the leader's address, or an error.
type reply struct {
	Accepted bool   `json:"accepted"`
	Leader   string `json:"leader,omitempty"`
	Error    string `json:"error,omitempty"`
}

// joinTimeout leaves room for the leader's 10 s for AddVoter and 5 s for the table.
const joinTimeout = 16 * time.Second

// tell sends a message that gets no reply.
func (c *Coordinator) tell(address string, m message) error {
	return talk.Tell(c.options.Links, address, m)
}

// ask sends a join and reads the reply, unless the node stops first.
func (c *Coordinator) ask(ctx context.Context, address string, m message) (reply, error) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	var answer reply
	if err := talk.Ask(ctx, c.options.Links, address, m, &answer); err != nil {
		return reply{}, err
	}
	if answer.Error != "" {
		return answer, errors.New(answer.Error)
	}
	return answer, nil
}
