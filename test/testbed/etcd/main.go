// Command etcd runs the real etcd, or the real etcdctl if invoked by that name, in a pod of the test
// bed. It emulates the pod's network, and adds a proxy that logs requests to the admin API.
package main

import (
	"net"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/etcdctl/v3/ctlv3"
	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() {
	*net.DefaultResolver = podNames{hostsFile: os.Getenv("POD_HOSTS"), namespace: os.Getenv("POD_NAMESPACE")}.resolver()
	if filepath.Base(os.Args[0]) == "etcdctl" {
		ctlv3.MustStart()
		return
	}
	if address, log := os.Getenv("POD_ADDRESS"), os.Getenv("POD_REQUEST_LOG"); address != "" && log != "" {
		openFront(address, log)
	}
	etcdmain.Main(os.Args)
}
