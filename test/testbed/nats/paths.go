package main

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
)

// withContainerPaths makes the server report its directory as it would in a container. The test bed
// mounts nothing, and gives the server the host's paths instead.
func withContainerPaths(handle http.HandlerFunc) http.HandlerFunc {
	text := os.Getenv("POD_MOUNTS")
	if text == "" {
		return handle
	}
	var mounts []struct{ MountPath, HostPath string }
	exitOn(json.Unmarshal([]byte(text), &mounts))
	return func(response http.ResponseWriter, request *http.Request) {
		if request.URL.RawQuery != "" {
			handle(response, request)
			return
		}
		recorder := httptest.NewRecorder()
		handle(recorder, request)
		body := recorder.Body.Bytes()
		for _, mount := range mounts {
			body = bytes.ReplaceAll(body, []byte(mount.HostPath), []byte(mount.MountPath))
		}
		maps.Copy(response.Header(), recorder.Header())
		response.WriteHeader(recorder.Code)
		response.Write(body)
	}
}
