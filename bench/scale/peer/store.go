package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
)

// store is the admin API of one RaftCluster. An address is a pod's host:port.
type store interface {
	// voters returns the leader's name and the voters, or no voters if this pod is not the leader.
	voters(ctx context.Context, address string) (string, []voter, error)
	remove(ctx context.Context, leader, id string) error
}

type voter struct {
	ID   string `json:"ID"`
	Name string `json:"name"`
}

func call(ctx context.Context, client *http.Client, method, url, body string, into any) error {
	req, err := http.NewRequestWithContext(ctx, method, url, bytes.NewBufferString(body))
	if err != nil {
		return err
	}
	res, err := client.Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	// A connection is reused only after its response was read to the end.
	content, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s", method, url, res.Status)
	}
	return json.Unmarshal(content, into)
}
