// Kstatus computes the status of objects as GitOps tools do. It reads a JSON array of objects from
// standard input, and writes an array of "Current", "InProgress", "Failed" or "Terminating". It uses
// Flux's library, or, given a file, runs that health script with Argo CD's Lua interpreter.
package main

import (
	"encoding/json"
	"fmt"
	"os"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "kstatus:", err)
		os.Exit(1)
	}
}

func run(scripts []string) error {
	judge := byFlux
	if len(scripts) > 0 {
		script, err := os.ReadFile(scripts[0])
		if err != nil {
			return err
		}
		judge = byScript(string(script))
	}
	var raw []json.RawMessage
	if err := json.NewDecoder(os.Stdin).Decode(&raw); err != nil {
		return fmt.Errorf("reading objects: %w", err)
	}
	seen := make([]string, len(raw))
	for i, text := range raw {
		var object unstructured.Unstructured
		// Unlike encoding/json it preserves integers, which kstatus requires.
		if err := object.UnmarshalJSON(text); err != nil {
			return fmt.Errorf("object %d: %w", i, err)
		}
		result, err := judge(&object)
		if err != nil {
			return fmt.Errorf("object %d: %w", i, err)
		}
		seen[i] = result
	}
	return json.NewEncoder(os.Stdout).Encode(seen)
}

func byFlux(object *unstructured.Unstructured) (string, error) {
	result, err := status.Compute(object)
	if err != nil {
		return "", err
	}
	return result.Status.String(), nil
}
