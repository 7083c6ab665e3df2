package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"syscall"
	"testing"
	"time"
)

func startNode(t *testing.T, handler http.HandlerFunc) string {
	s := httptest.NewServer(handler)
	t.Cleanup(s.Close)
	return s.Listener.Addr().String()
}

func echoBody(w http.ResponseWriter, r *http.Request) { io.Copy(w, r.Body) }

// deadNode refuses connections. If silent, it drops them instead, because its accept queue is full.
func deadNode(t *testing.T, silent bool) string {
	fd, _ := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	t.Cleanup(func() { syscall.Close(fd) })
	if err := syscall.Bind(fd, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		t.Fatal(err)
	}
	bound, _ := syscall.Getsockname(fd)
	address := fmt.Sprint("127.0.0.1:", bound.(*syscall.SockaddrInet4).Port)
	if silent {
		syscall.Listen(fd, 0)
		queued, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { queued.Close() })
	}
	return address
}

// gatewayTo routes HTTP and TCP port 7070 to the nodes. Its round robin starts at the second node.
func gatewayTo(reuse bool, limits timeouts, nodes ...string) *gateway {
	g, u := newGateway(nil, "6", gatewayConfig{reuse: reuse}), upstream{nodes: nodes, retries: len(nodes) - 1, timeouts: limits}
	g.table.Store(&routeTable{http: []route{{path: "/*", upstream: u}, {path: "/ws", upstream: u, websocket: true}}, tcp: map[int]upstream{7070: u}})
	return g
}

func TestNodesAreTriedInTurnWithoutRememberingFailures(t *testing.T) {
	// Each word lists the attempts of one request. Nodes in capitals fail.
	for wanted, u := range map[string]upstream{
		"b a b ":       {nodes: []string{"a", "b"}, retries: 1},
		"Xa Xa Xa ":    {nodes: []string{"a", "X"}, retries: 1},
		"X a X ":       {nodes: []string{"a", "X"}},
		"YX YX YX ":    {nodes: []string{"X", "Y"}, retries: 9},
		"X X X ":       {nodes: []string{"X"}},
		"XXX XXX XXX ": {nodes: []string{"X"}, retries: 2},
		"b b b ":       {nodes: []string{"a", "b"}, retries: 1, hashHost: true},
		"Xb Xb Xb ":    {nodes: []string{"a", "X", "b"}, retries: 2, hashHost: true},
	} {
		g, attempts := &gateway{}, ""
		for i := 0; i < 3; i++ {
			g.try(u, "", func(node string) bool { attempts += node; return node == strings.ToUpper(node) })
			attempts += " "
		}
		wantEqual(t, fmt.Sprint(u), attempts, wanted)
	}
}

func TestPOSTIsRetriedOnlyIfItWasNotSent(t *testing.T) {
	live, refusing := startNode(t, echoBody), deadNode(t, false)
	closing := startNode(t, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	failing := startNode(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(500) })
	for _, c := range []struct {
		method, first string
		status        int
	}{{"POST", refusing, 200}, {"POST", closing, 502}, {"PATCH", closing, 502}, {"GET", closing, 200}, {"PUT", closing, 200}, {"GET", failing, 500}} {
		w := throughGateway(gatewayTo(true, defaultTimeouts, live, c.first), c.method, "/", "order")
		wantEqual(t, fmt.Sprint(c), []any{w.Code, w.Body.String() == "order"}, []any{c.status, c.status == 200})
	}
}

func TestConnectAndReadTimeoutsReturn504(t *testing.T) {
	hanging := startNode(t, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	for node, limits := range map[string]timeouts{
		deadNode(t, true): {connect: 20 * time.Millisecond, send: time.Hour, read: time.Hour},
		hanging:           {connect: time.Hour, send: time.Hour, read: 20 * time.Millisecond},
	} {
		wantEqual(t, fmt.Sprint(limits), throughGateway(gatewayTo(true, limits, node), "GET", "/", "").Code, 504)
	}
}

func TestUpstreamConnectionsAreReusedUnlessDisabled(t *testing.T) {
	node := startNode(t, func(w http.ResponseWriter, r *http.Request) { io.WriteString(w, r.RemoteAddr) })
	for _, reuse := range []bool{true, false} {
		g, clients := gatewayTo(reuse, defaultTimeouts, node), map[string]bool{}
		for i := 0; i < 20; i++ {
			clients[throughGateway(g, "GET", "/", "").Body.String()] = true
		}
		wantEqual(t, "reused", len(clients) < 10, reuse)
	}
}

func TestOnlyWebSocketRoutesUpgrade(t *testing.T) {
	front := startNode(t, gatewayTo(false, defaultTimeouts, startNode(t, websocket)).ServeHTTP)
	for path, upgrades := range map[string]bool{"/ws": true, "/": false} {
		request, _ := http.NewRequest("GET", "http://"+front+path, nil)
		request.Header = http.Header{"Connection": {"Upgrade"}, "Upgrade": {"websocket"}, "Sec-Websocket-Key": {"a"}}
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		response.Body.Close()
		wantEqual(t, path, response.StatusCode == 101, upgrades)
	}
}

func TestTCPRouteRetriesAndAPortWithoutARouteCloses(t *testing.T) {
	g := gatewayTo(true, defaultTimeouts, startNode(t, echoBody), deadNode(t, false))
	for port, served := range map[int]bool{7070: true, 6060: false} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		go g.serveTCP(l, port)
		_, err = http.Head("http://" + l.Addr().String())
		wantEqual(t, fmt.Sprint(port, err), err == nil, served)
	}
}
