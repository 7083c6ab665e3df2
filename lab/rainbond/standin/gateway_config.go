// The settings that the gateway reads from APISIX's config.yaml, once at startup.
package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	gatewayConfigFile = "/usr/local/apisix/conf/config.yaml"
	// The controller encrypts private keys with this key, which is the second in APISIX's default key ring.
	controllerKey = "edd1c9f0985e76a2"
)

type timeouts struct {
	connect, send, read time.Duration
	global              bool // from nginx's configuration, which plugins can't see
}

var defaultTimeouts = timeouts{connect: time.Minute, send: time.Minute, read: time.Minute}

type gatewayConfig struct {
	http, tcp           timeouts
	reuse               bool // upstream connections
	tcpPorts            []int
	firstHandshakeFails bool
	balancerFails       bool // APISIX starts with a string for keepalive_requests, but can't forward HTTP
}

// config517 is the lab's own choice: the real 5.17 gateway hasn't been measured.
var config517 = gatewayConfig{
	http:     timeouts{connect: 500 * time.Millisecond, send: time.Minute, read: time.Minute},
	tcp:      timeouts{connect: 500 * time.Millisecond, read: 10 * time.Minute},
	tcpPorts: []int{6060, 7070, 8443},
}

func parseGatewayConfig(text string) (gatewayConfig, error) {
	c := gatewayConfig{http: defaultTimeouts, tcp: timeouts{connect: time.Minute, read: 10 * time.Minute}}
	c.http.global = true
	file, err := parseYAML(text)
	if err != nil {
		return c, err
	}
	for _, listener := range items(file, "apisix", "stream_proxy", "tcp") {
		c.tcpPorts = append(c.tcpPorts, num(listener, 0, "addr"))
	}
	c.firstHandshakeFails = slices.Index(texts(file, "apisix", "data_encryption", "keyring"), controllerKey) != 0
	requests := dig(file, "nginx_config", "http", "upstream", "keepalive_requests")
	c.reuse = requests != 1.0
	_, c.balancerFails = requests.(string)
	if err := readTimeouts(str(file, "nginx_config", "http_configuration_snippet"), map[string]*time.Duration{
		"proxy_connect_timeout": &c.http.connect, "proxy_send_timeout": &c.http.send, "proxy_read_timeout": &c.http.read}); err != nil {
		return c, err
	}
	err = readTimeouts(str(file, "nginx_config", "stream_configuration_snippet"), map[string]*time.Duration{
		"proxy_connect_timeout": &c.tcp.connect, "proxy_timeout": &c.tcp.read})
	return c, err
}

// readTimeouts rejects what nginx rejects: a missing semicolon, a repeated directive, and a fraction.
func readTimeouts(snippet string, into map[string]*time.Duration) error {
	if snippet = strings.TrimSpace(snippet); snippet != "" && !strings.HasSuffix(snippet, ";") {
		return fmt.Errorf("%q doesn't end with a semicolon", snippet)
	}
	seen := map[string]bool{}
	for _, directive := range strings.Split(snippet, ";") {
		name, value, _ := strings.Cut(strings.TrimSpace(directive), " ")
		if into[name] == nil {
			continue
		}
		if _, err := strconv.Atoi(value); err == nil {
			value += "s"
		}
		duration, err := time.ParseDuration(value)
		if err != nil || seen[name] || strings.ContainsAny(value, ".-") {
			return fmt.Errorf("directive %q is invalid or repeated", directive)
		}
		*into[name], seen[name] = duration, true
	}
	return nil
}

// parseYAML reads the subset that the chart and the installer write: block mappings, indented lists with one line per item, and JSON values.
func parseYAML(text string) (object, error) {
	type block struct {
		indent int
		parent object
		key    string
	}
	root := object{}
	open := []block{{-1, root, ""}}
	for number, line := range strings.Split(text, "\n") {
		content := strings.TrimSpace(line)
		if content == "" || content[0] == '#' {
			continue
		}
		indent := strings.Index(line, content)
		for open[len(open)-1].indent >= indent {
			open = open[:len(open)-1]
		}
		b := open[len(open)-1]
		content, isItem := strings.CutPrefix(content, "- ")
		key, rest, isPair := strings.Cut(content+" ", ": ")
		if !isPair {
			rest = content
		}
		value, valid := yamlValue(strings.TrimSpace(rest))
		list, inList := b.parent[b.key].([]any)
		mapping, inMapping := b.parent[b.key].(object)
		switch first := b.parent[b.key] == nil; {
		case valid && isItem && (first || inList):
			if isPair {
				value = object{key: value}
			}
			b.parent[b.key] = append(list, value)
		case valid && !isItem && isPair && (first || inMapping) && mapping[key] == nil:
			if first {
				mapping = object{}
			}
			mapping[key], b.parent[b.key] = value, mapping
			open = append(open, block{indent, mapping, key})
		default:
			return nil, fmt.Errorf("line %d is invalid, repeats a key, or uses YAML that the stand-in doesn't support: %s", number+1, content)
		}
	}
	file, _ := root[""].(object)
	return file, nil
}

func yamlValue(text string) (value any, valid bool) {
	if text == "" || text[0] == '#' || json.Unmarshal([]byte(text), &value) == nil {
		stringifyNumbers(value)
		return value, true
	}
	if before, _, hasComment := strings.Cut(text, " #"); hasComment {
		return yamlValue(strings.TrimSpace(before))
	}
	return text, !strings.ContainsAny(text[:1], `{["'|>`)
}

// stringifyNumbers reproduces a bug in APISIX's parser, tinyyaml 0.4.4: numbers inside braces or brackets become strings.
func stringifyNumbers(collection any) {
	convert := func(item any) any {
		if number, ok := item.(float64); ok {
			return fmt.Sprint(number)
		}
		stringifyNumbers(item)
		return item
	}
	switch c := collection.(type) {
	case object:
		for key := range c {
			c[key] = convert(c[key])
		}
	case []any:
		for i := range c {
			c[i] = convert(c[i])
		}
	}
}
