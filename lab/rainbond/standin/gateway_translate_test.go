package main

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

const shortConnect = `nginx_config: {"http_configuration_snippet":"proxy_connect_timeout 2s;"}`

func responds(body string) string {
	return fmt.Sprintf(`"plugins": [{"name": "fault-injection", "enable": true, "config": {"abort": {"http_status": 200, "body": %q}}}]`, body)
}

func ingressSpec(class, pathType string) string {
	return fmt.Sprintf(`"spec": {"ingressClassName": %q, "rules": [{"http": {"paths": [
		{"path": "/a", "pathType": %q, "backend": {"service": {"name": "web", "port": {"name": "http"}}}}]}}]}`, class, pathType)
}

func TestRoutesMatchByHostThenPathThenPriority(t *testing.T) {
	f := newGatewayFixture(t, "")
	f.putRules(
		`"priority": 9, `+everyPath+`,`+responds("any host"),
		`"priority": 8, "match": {"hosts": ["*.test"], "paths": ["/*"]},`+responds("wildcard"),
		`"match": {"hosts": ["a.test"], "paths": ["/*"]},`+responds("host"),
		`"priority": 1, "match": {"hosts": ["a.test"], "paths": ["/*"], "methods": ["GET"],
			"exprs": [{"subject": {"scope": "Path"}, "op": "RegexNotMatch", "value": "logs$"}]},`+responds("page"),
		`"match": {"hosts": ["a.test"], "paths": ["/node-1", "/api/*"]},`+responds("path"))
	f.sync()
	for request, body := range map[string]string{"GET other/": "any host", "GET b.test/": "wildcard", "GET A.test:80/": "page", "POST a.test/": "host",
		"GET a.test/logs": "host", "GET a.test/node-1": "path", "GET a.test/node-10": "page", "GET a.test/api/x": "path"} {
		method, url, _ := strings.Cut(request, " ")
		wantEqual(t, request, throughGateway(f, method, "http://"+url, "").Body.String(), body)
	}
}

func TestRedirectComesBeforeIPRestriction(t *testing.T) {
	f := newGatewayFixture(t, "")
	f.putRules(everyPath + `, "plugins": [{"name": "ip-restriction", "enable": true, "config": {"whitelist": ["10.0.0.0/8"]}},
		{"name": "redirect", "enable": true, "config": {"http_to_https": true}}]`)
	wantEqual(t, "allowed", f.routeTo("/").admits("10.1.2.3:4"), true)
	wantEqual(t, "HTTP", throughGateway(f, "GET", "http://a.test/", "").Code, 301)
	wantEqual(t, "HTTPS", throughGateway(f, "GET", "https://a.test/", "").Code, 403)
}

func TestRouteNeedsAnEndpointsObjectAndUsesReadyPods(t *testing.T) {
	f := newGatewayFixture(t, "")
	f.putRules(everyPath)
	u := f.routeTo("/").upstream
	wantEqual(t, "nodes and retries", fmt.Sprint(u.nodes, u.retries), "[127.0.2.1:8080 127.0.2.2:8080] 1")
	f.put("endpoints", `"subsets": []`)
	f.sync()
	wantEqual(t, "without pods", throughGateway(f, "GET", "/", "").Code, 503)
	delete(f.lists, "endpoints")
	wantEqual(t, "without Endpoints", f.routeTo("/") == nil, true)
}

func TestRouteTimeoutReplacesUpstreamTimeoutWhichReplacesGlobalTimeout(t *testing.T) {
	f := newGatewayFixture(t, shortConnect)
	f.putRules(everyPath)
	wantEqual(t, "global", f.routeTo("/").upstream.timeouts.connect, 2*time.Second)
	f.put("apisixupstreams", `"spec": {"timeout": {"connect": "3500ms"}}`)
	wantEqual(t, "upstream", f.routeTo("/").upstream.timeouts.connect, 3*time.Second)
	f.putRules(everyPath + `, "timeout": {"read": "1h"}`)
	wantEqual(t, "route", f.routeTo("/").upstream.timeouts, timeouts{connect: time.Minute, send: time.Minute, read: time.Hour})
	f.putRules(everyPath + `, "timeout": {"connect": "500ms"}`)
	wantEqual(t, "under a second", f.routeTo("/") == nil, true)
}

func TestIngressNeedsAnAnnotationOrAGlobalRuleForAShortTimeout(t *testing.T) {
	f := newGatewayFixture(t, shortConnect)
	f.put("ingresses", ingressSpec("apisix", "Prefix"))
	wantEqual(t, "default", f.routeTo("/a").upstream.timeouts.connect, time.Minute)
	f.put("apisixglobalrules", `"spec": {"plugins": [{"name": "serverless-pre-function", "enable": true,
		"config": {"phase": "before_proxy", "functions": ["if timeout.connect == 60 then timeout.connect = 3 end"]}}]}`)
	wantEqual(t, "global rule", f.routeTo("/a").upstream.timeouts.connect, 3*time.Second)
	f.put("ingresses", ingressSpec("apisix", "Prefix"), `"k8s.apisix.apache.org/upstream-connect-timeout": "4s"`)
	wantEqual(t, "annotation", f.routeTo("/a").upstream.timeouts.connect, 4*time.Second)
}

func TestIngressClassAndPathTypeDecideWhatIsServed(t *testing.T) {
	f := newGatewayFixture(t, "")
	for spec, served := range map[string][]bool{
		ingressSpec("apisix", "Prefix"):                 {true, true, false},
		ingressSpec("apisix", "ImplementationSpecific"): {true, false, false},
		ingressSpec("nginx", "Prefix"):                  {false, false, false},
	} {
		f.put("ingresses", spec)
		wantEqual(t, spec, []bool{f.routeTo("/a") != nil, f.routeTo("/a/b") != nil, f.routeTo("/ab") != nil}, served)
	}
}

func TestGateway517ServesAnyClassIfTheServiceHasLabels(t *testing.T) {
	f := newGatewayFixture(t, "")
	f.gateway = newGateway(f.translator.k, "5.17", config517)
	f.put("ingresses", ingressSpec("nginx", "Prefix"))
	wantEqual(t, "without labels", f.routeTo("/a") == nil, true)
	f.lists["services"] = strings.Replace(f.lists["services"], `"annotations": {}`, `"labels": {"name": "web", "name_with_port": "web-80"}`, 1)
	wantEqual(t, "with labels", f.routeTo("/a").upstream.timeouts, config517.http)
}

func TestLaterUpstreamReachesAClusterIPBackendOnlyWhenTheRouteChanges(t *testing.T) {
	f := newGatewayFixture(t, "")
	stream := `"spec": {"stream": [{"match": {"ingressPort": 7070}, "backend": {"serviceName": "web", "servicePort": 80, "resolveGranularity": "service"}}]}`
	current := func() string {
		f.sync()
		u := f.table.Load().tcp[7070]
		return fmt.Sprint(u.nodes, u.retries)
	}
	f.put("apisixroutes", stream)
	wantEqual(t, "default", current(), "[127.0.1.1:80] 0")
	f.put("apisixupstreams", `"spec": {"retries": 5}`)
	wantEqual(t, "upstream created", current(), "[127.0.1.1:80] 0")
	f.put("apisixroutes", stream, `"touched": "1"`)
	wantEqual(t, "route annotated", current(), "[127.0.1.1:80] 5")
}
