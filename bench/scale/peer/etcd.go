package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"time"

	corev1 "k8s.io/api/core/v1"
)

// etcd has one transport per RaftCluster, which keeps its connections from one poll to the next.
type etcd struct {
	client *http.Client
}

func newEtcd(secret *corev1.Secret, serverName string) (store, error) {
	pair, err := tls.X509KeyPair(secret.Data["tls.crt"], secret.Data["tls.key"])
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(secret.Data["ca.crt"])
	config := &tls.Config{RootCAs: roots, Certificates: []tls.Certificate{pair}, ServerName: serverName}
	// Without an IdleConnTimeout no connection is closed, however rarely its pod is queried.
	return etcd{&http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{TLSClientConfig: config}}}, nil
}

func (e etcd) voters(ctx context.Context, address string) (string, []voter, error) {
	var status struct {
		Header struct {
			MemberID string `json:"member_id"`
		} `json:"header"`
		Leader string `json:"leader"`
	}
	if err := e.post(ctx, address, "/v3/maintenance/status", "{}", &status); err != nil || status.Leader != status.Header.MemberID {
		return "", nil, err
	}
	var list struct {
		Members []voter `json:"members"`
	}
	err := e.post(ctx, address, "/v3/cluster/member/list", `{"linearizable":true}`, &list)
	return status.Leader, list.Members, err
}

func (e etcd) remove(ctx context.Context, leader, id string) error {
	return e.post(ctx, leader, "/v3/cluster/member/remove", `{"ID":"`+id+`"}`, &struct{}{})
}

func (e etcd) post(ctx context.Context, address, path, body string, into any) error {
	return call(ctx, e.client, http.MethodPost, "https://"+address+path, body, into)
}
