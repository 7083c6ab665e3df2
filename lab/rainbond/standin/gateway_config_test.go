package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"strings"
	"testing"
	"time"
)

func TestChartConfigHasNginxDefaults(t *testing.T) {
	chart, _ := os.ReadFile("../charts/rainbond/templates/gateway-config.yaml")
	_, text, _ := strings.Cut(string(chart), "|-")
	c, err := parseGatewayConfig(text)
	wantEqual(t, "config", fmt.Sprint(c.http.connect, c.http.read, c.tcp.connect, c.tcp.read, c.reuse, c.tcpPorts, err),
		"1m0s 1m0s 1m0s 10m0s true [6060 7070 8443 8889] <nil>")
}

func TestConfigSetsTimeoutsAndDisablesReuse(t *testing.T) {
	c, err := parseGatewayConfig(`nginx_config: # comment
  http_configuration_snippet: "grpc_connect_timeout 9s; proxy_connect_timeout 2;"
  stream_configuration_snippet: proxy_connect_timeout 500ms;
  http:
    upstream:
      keepalive_requests: 1`)
	wantEqual(t, "config", []any{c.http.connect, c.tcp.connect, c.reuse, err}, []any{2 * time.Second, 500 * time.Millisecond, false, nil})
}

func TestKeepaliveRequestsInJSONStyleOrQuotesBreaksForwarding(t *testing.T) {
	for _, text := range []string{
		`nginx_config: {"http":{"upstream":{"keepalive_requests":1}}}`,
		"nginx_config:\n  http:\n    upstream: {\"keepalive_requests\": 1000}",
		"nginx_config:\n  http:\n    upstream:\n      keepalive_requests: \"1\"",
	} {
		f := newGatewayFixture(t, text)
		f.putRules(everyPath)
		f.sync()
		wantEqual(t, text, throughGateway(f, "GET", "/", "").Code, 500)
	}
}

func TestInvalidConfigIsRejected(t *testing.T) {
	snippet := "nginx_config:\n  http_configuration_snippet: proxy_connect_timeout "
	for _, text := range []string{snippet + "2s", snippet + "0.5s;", snippet + "1s; proxy_connect_timeout 2s;", "a: {", "a: 1\na: 2", "a: 1\n  b: 2", "a"} {
		if _, err := parseGatewayConfig(text); err == nil {
			t.Errorf("accepted %q", text)
		}
	}
}

func TestYAMLReadsAnyMixOfBlocksAndJSON(t *testing.T) {
	random := rand.New(rand.NewSource(1))
	var generate func(indent string) (object, string)
	generate = func(indent string) (object, string) {
		mapping, text := object{}, ""
		for _, key := range []string{"a", "b", "c"}[random.Intn(3):] {
			value, block := []any{"1", true, "x: y # z", ""}[random.Intn(4)], ""
			if choice := random.Intn(3); choice == 0 && len(indent) < 8 {
				value, block = generate(indent + "  ")
			} else if choice == 1 {
				value, block = []any{"x", object{"n": "y"}}, indent+"  - x # comment\n\n"+indent+"  - n: y\n"
			}
			mapping[key] = value
			if flow, _ := json.Marshal(value); block == "" || random.Intn(2) == 0 {
				text += fmt.Sprintf("%s%s: %s\n", indent, key, flow)
			} else {
				text += indent + key + ":\n" + block
			}
		}
		return mapping, text
	}
	for i := 0; i < 300; i++ {
		wanted, text := generate("")
		found, _ := parseYAML(text)
		wantEqual(t, text, found, wanted)
	}
}
