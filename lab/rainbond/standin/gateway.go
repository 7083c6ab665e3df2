// The gateway process on a host: HTTP routes on ports 80 and 443, and TCP routes. See "Gateway" in ../README.md.
package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

type gateway struct {
	config     gatewayConfig
	translator *translator
	transport  *http.Transport
	table      atomic.Pointer[routeTable]
	stale      atomic.Bool
	turns      sync.Map // upstream name: round-robin counter
	handshakes sync.Map // server names whose certificate was requested before
}

var quiet = log.New(io.Discard, "", 0)

func newGateway(k *kube, series string, config gatewayConfig) *gateway {
	g := &gateway{config: config, transport: newTransport(config.reuse),
		translator: &translator{k: k, series: series, config: config, pinned: map[string]pinnedSettings{}}}
	g.table.Store(&routeTable{})
	return g
}

func runGateway(k *kube, series string) {
	config, controllerLost := config517, func() bool { return false }
	if series == "6" {
		text, err := os.ReadFile(gatewayConfigFile)
		if err == nil {
			config, err = parseGatewayConfig(string(text))
		}
		if err != nil {
			fail("%s: %v", gatewayConfigFile, err)
		}
		controllerLost = awaitController("http://127.0.0.1:7080/metrics")
		serve("apisix", 9180, 8099)
		go func() { fail("%v", http.ListenAndServe("127.0.0.1:9009", hello("apisix"))) }()
	} else {
		serve("rbd-gateway", 10254, 18080, 18081)
	}
	faults := make(chan os.Signal, 2)
	signal.Notify(faults, syscall.SIGUSR1, syscall.SIGUSR2)
	g := newGateway(k, series, config)
	g.sync() // If this fails, the gateway listens without routes. follow retries and logs the error.
	go g.follow(time.Tick(time.Second), faults, controllerLost)
	for _, port := range config.tcpPorts {
		l, err := net.Listen("tcp", fmt.Sprintf(":%d", port))
		if err != nil {
			fail("%v", err)
		}
		go func(port int) { fail("%v", g.serveTCP(l, port)) }(port)
	}
	listen(80, g)
	s := &http.Server{Addr: ":443", Handler: g, ErrorLog: quiet,
		TLSConfig: &tls.Config{GetCertificate: g.certificate, Certificates: []tls.Certificate{defaultCertificate()}}}
	fail("%v", s.ListenAndServeTLS("", ""))
}

// sync keeps the previous routes if the API server fails.
func (g *gateway) sync() error {
	table, err := g.translator.translate()
	if err == nil {
		g.table.Store(table)
	}
	return err
}

// follow updates the routes on every tick, until the gateway becomes stale. Only a restart repairs that.
func (g *gateway) follow(ticks <-chan time.Time, faults <-chan os.Signal, controllerLost func() bool) {
	logged := ""
	for {
		select {
		case fault := <-faults:
			say("%v: ignoring changes until restarted", fault)
			g.stale.Store(true)
			if fault == syscall.SIGUSR2 {
				g.table.Store(&routeTable{})
			}
		case <-ticks:
			if g.stale.Load() || controllerLost() {
				g.stale.Store(true)
			} else if err := g.sync(); err == nil {
				logged = ""
			} else if err.Error() != logged {
				logged = err.Error()
				say("%v", err)
			}
		}
	}
}

func (g *gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch found := g.table.Load().match(r); {
	case found == nil:
		http.Error(w, `{"error_msg":"404 Route Not Found"}`, http.StatusNotFound)
	case found.staleStatus != 0 && g.stale.Load():
		w.WriteHeader(found.staleStatus)
	case found.abortStatus != 0:
		w.WriteHeader(found.abortStatus)
		io.WriteString(w, found.abortBody)
	case found.httpsOnly && r.TLS == nil:
		http.Redirect(w, r, "https://"+r.Host+r.URL.RequestURI(), http.StatusMovedPermanently)
	case !found.admits(r.RemoteAddr):
		http.Error(w, `{"message":"Your IP address is not allowed"}`, http.StatusForbidden)
	case len(found.upstream.nodes) == 0:
		http.Error(w, "no ready endpoints", http.StatusServiceUnavailable)
	case g.config.balancerFails:
		http.Error(w, "keepalive_requests is a string: write it in block style, without quotes", http.StatusInternalServerError)
	default:
		g.proxy(w, r, found)
	}
}

// certificate returns nil for an unknown name, which selects the default certificate.
func (g *gateway) certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	found := g.table.Load().certificates[hello.ServerName]
	if found != nil && g.config.firstHandshakeFails {
		if _, seen := g.handshakes.LoadOrStore(hello.ServerName, true); !seen {
			return nil, errors.New("the first key of the key ring can't decrypt the private key")
		}
	}
	return found, nil
}

func defaultCertificate() tls.Certificate {
	ca, err := newAuthority()
	if err != nil {
		fail("%v", err)
	}
	cert, key, err := ca.issue(nil, "gateway.standin")
	if err != nil {
		fail("%v", err)
	}
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		fail("%v", err)
	}
	return pair
}
