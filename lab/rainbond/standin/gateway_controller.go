// The ingress-apisix container. The gateway reads its routes itself, and uses this container only to detect that it restarted.
package main

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"syscall"
	"time"
)

func runController() {
	listen(7080, controllerHandler(time.Now()))
	serve("ingress-apisix", 12379) // APISIX's configuration store, which needs no login
}

// controllerHandler is always ready, even without a gateway, like the real controller.
func controllerHandler(started time.Time) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("/", hello("ingress-apisix"))
	mux.HandleFunc("/metrics", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "process_start_time_seconds %.3f\n", float64(started.UnixMilli())/1000)
	})
	return mux
}

// awaitController blocks until the controller responds. The result reports whether it has stopped or restarted since.
func awaitController(metrics string) (lost func() bool) {
	client := &http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	startTime := func() (string, error) {
		response, err := client.Get(metrics)
		if err != nil {
			return "", err
		}
		defer response.Body.Close()
		body, err := io.ReadAll(response.Body)
		return string(body), err
	}
	first, err := startTime()
	for ; err != nil; first, err = startTime() {
		say("waiting for the controller: %v", err)
		time.Sleep(time.Second)
	}
	return func() bool {
		current, err := startTime()
		return errors.Is(err, syscall.ECONNREFUSED) || (err == nil && current != first)
	}
}
