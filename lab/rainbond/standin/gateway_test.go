package main

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"strings"
	"syscall"
	"testing"
	"time"
)

func wantEqual(t *testing.T, what string, found, wanted any) {
	t.Helper()
	if !reflect.DeepEqual(found, wanted) {
		t.Errorf("%s: found %v, wanted %v", what, found, wanted)
	}
}

// gatewayFixture is a gateway whose API server has the Service shop/web, with two ready pods.
type gatewayFixture struct {
	*gateway
	lists   map[string]string
	version int
}

func newGatewayFixture(t *testing.T, configYAML string) *gatewayFixture {
	f := &gatewayFixture{lists: map[string]string{}}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `{"items": [%s]}`, f.lists[path.Base(r.URL.Path)])
	}))
	t.Cleanup(api.Close)
	account := t.TempDir()
	os.WriteFile(filepath.Join(account, "token"), nil, 0o600)
	config, err := parseGatewayConfig(configYAML)
	if err != nil {
		t.Fatal(err)
	}
	f.gateway = newGateway(&kube{api.URL, account, api.Client()}, "6", config)
	f.put("services", `"spec": {"clusterIP": "127.0.1.1", "ports": [{"name": "http", "port": 80}]}`)
	f.put("endpoints", `"subsets": [{"addresses": [{"ip": "127.0.2.1"}, {"ip": "127.0.2.2"}], "notReadyAddresses": [{"ip": "127.0.2.3"}],
		"ports": [{"name": "metrics", "port": 9090}, {"name": "http", "port": 8080}]}]`)
	return f
}

// put replaces the only object of a resource.
func (f *gatewayFixture) put(resource, fields string, annotations ...string) {
	f.version++
	f.lists[resource] = fmt.Sprintf(`{"metadata": {"namespace": "shop", "name": "web", "resourceVersion": "%d", "annotations": {%s}}, %s}`,
		f.version, strings.Join(annotations, ","), fields)
	if !json.Valid([]byte(f.lists[resource])) {
		panic(f.lists[resource])
	}
}

func (f *gatewayFixture) putRules(rules ...string) {
	for i, rule := range rules {
		rules[i] = `{"backends": [{"serviceName": "web", "servicePort": 80}], ` + rule + `}`
	}
	f.put("apisixroutes", `"spec": {"http": [`+strings.Join(rules, ",")+`]}`)
}

func (f *gatewayFixture) routeTo(url string) *route {
	f.sync()
	return f.table.Load().match(httptest.NewRequest("GET", url, nil))
}

func throughGateway(g http.Handler, method, url, body string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	g.ServeHTTP(w, httptest.NewRequest(method, url, strings.NewReader(body)))
	return w
}

const (
	everyPath = `"match": {"paths": ["/*"]}`
	checkRule = everyPath + `, "plugins": [{"name": "fault-injection", "enable": true, "config": {"abort": {"http_status": 204}}},
		{"name": "serverless-pre-function", "enable": true, "config": {"functions": ["process_start_time_seconds\nif stale then return 409 end"]}}]`
)

func TestGatewayIsEmptyUntilTheFirstSyncAndKeepsRoutesWhenTheAPIFails(t *testing.T) {
	f := newGatewayFixture(t, "")
	f.putRules(checkRule)
	for i, step := range []struct {
		ingresses string
		status    int
	}{{"broken", 404}, {"", 204}, {"broken", 204}} {
		f.lists["ingresses"] = step.ingresses
		f.sync()
		wantEqual(t, fmt.Sprint("step ", i), throughGateway(f, "GET", "/", "").Code, step.status)
	}
}

func TestStaleAndEmptyGatewaysIgnoreChanges(t *testing.T) {
	for name, c := range map[string]struct {
		signal os.Signal
		lost   bool
		status int
	}{"healthy": {nil, false, 200}, "controller lost": {nil, true, 409}, "stale": {syscall.SIGUSR1, false, 409}, "empty": {syscall.SIGUSR2, false, 404}} {
		f, lost := newGatewayFixture(t, ""), c.lost
		f.putRules(checkRule)
		f.sync()
		f.putRules(everyPath + "," + responds("changed"))
		ticks, faults := make(chan time.Time), make(chan os.Signal)
		go f.follow(ticks, faults, func() bool { return lost })
		if c.signal != nil {
			faults <- c.signal
		}
		ticks <- time.Time{}
		ticks <- time.Time{} // received only after the first tick was handled
		wantEqual(t, name, throughGateway(f, "GET", "/", "").Code, c.status)
	}
}

func TestControllerIsLostOnceItRestartsOrStops(t *testing.T) {
	started := time.Unix(1, 0)
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { controllerHandler(started).ServeHTTP(w, r) }))
	lost := awaitController(s.URL + "/metrics")
	wantEqual(t, "running", lost(), false)
	started = time.Unix(2, 0)
	wantEqual(t, "restarted", lost() || lost() || lost(), true) // A call that times out reports false.
	s.Close()
	wantEqual(t, "stopped", lost() || lost() || lost(), true)
}

func TestFirstHandshakeFailsUnlessTheControllersKeyIsFirst(t *testing.T) {
	ring := "apisix:\n  data_encryption: {\"keyring\":[%q,%q]}"
	for config, fails := range map[string]bool{"": true, fmt.Sprintf(ring, "x", controllerKey): true, fmt.Sprintf(ring, controllerKey, "x"): false} {
		f := newGatewayFixture(t, config)
		f.table.Store(&routeTable{certificates: map[string]*tls.Certificate{"a.test": {}}})
		_, first := f.certificate(&tls.ClientHelloInfo{ServerName: "a.test"})
		second, _ := f.certificate(&tls.ClientHelloInfo{ServerName: "a.test"})
		wantEqual(t, config, []bool{first != nil, second != nil}, []bool{fails, true})
	}
}
