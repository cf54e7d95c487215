package main

import (
	"encoding/json"
	"net/http"

	"github.com/nats-io/nats-server/v2/server"
)

// extendMonitor logs reads of the monitor port, except the probes, and adds PUT /faults. A pattern
// with a method takes precedence over the server's own.
func extendMonitor(nats *server.Server, requests *tracer) {
	mux, isEnabled := nats.HTTPHandler().(*http.ServeMux)
	if !isEnabled {
		return
	}
	reads := map[string]http.HandlerFunc{"/varz": nats.HandleVarz, "/jsz": withContainerPaths(nats.HandleJsz), "/raftz": nats.HandleRaftz}
	for path, handle := range reads {
		mux.HandleFunc("GET "+path, func(response http.ResponseWriter, request *http.Request) {
			handle(response, request)
			hasToken := request.Header.Get("Authorization") != ""
			requests.log.write(line{Method: "GET", Path: path, TokenPresent: hasToken, Remote: request.RemoteAddr}, responded)
		})
	}
	mux.HandleFunc("PUT /faults", func(response http.ResponseWriter, request *http.Request) {
		var faults struct {
			FreezeOnRemoval    bool  `json:"freezeOnRemoval"`
			FreezeAfterCopying int64 `json:"freezeAfterCopying"`
		}
		decoder := json.NewDecoder(request.Body)
		decoder.DisallowUnknownFields()
		if err := decoder.Decode(&faults); err != nil {
			http.Error(response, err.Error(), http.StatusBadRequest)
			return
		}
		requests.freezeOnRemoval.Store(faults.FreezeOnRemoval)
		requests.freezeAfterCopying.Store(faults.FreezeAfterCopying)
		response.Write([]byte("{}"))
	})
}
