// Translates Ingresses. See "Test application routes" in ../README.md.
package main

import (
	"strconv"
	"strings"
	"time"
)

// addIngress skips the whole Ingress if one backend is unusable.
func (t *translator) addIngress(ingress object) {
	ns, class := str(ingress, "metadata", "namespace"), str(ingress, "metadata", "annotations", "kubernetes.io/ingress.class")
	if class == "" {
		class = str(ingress, "spec", "ingressClassName")
	}
	if t.series == "6" && class != "apisix" {
		return
	}
	var routes []route
	for _, rule := range items(ingress, "spec", "rules") {
		for _, path := range items(rule, "http", "paths") {
			r, ok := t.ingressRoute(ingress, dig(path, "backend", "service"))
			if !ok {
				return
			}
			r.host, r.path = str(rule, "host"), str(path, "path")
			routes = append(routes, r)
			if str(path, "pathType") == "Prefix" || t.series != "6" {
				r.path = strings.TrimSuffix(r.path, "/") + "/*"
				routes = append(routes, r)
			}
		}
	}
	t.table.http = append(t.table.http, routes...)
	for _, one := range items(ingress, "spec", "tls") {
		t.useSecret(ns, str(one, "secretName"), texts(one, "hosts"))
	}
}

func (t *translator) ingressRoute(ingress object, backend any) (route, bool) {
	ns, name, port := str(ingress, "metadata", "namespace"), str(backend, "name"), dig(backend, "port", "number")
	if port == nil {
		port = str(backend, "port", "name")
	}
	u, ok := t.resolve(ns, name, port, false, t.config.http)
	if t.series != "6" {
		labels := dig(t.find("services", ns, name), "metadata", "labels")
		return route{upstream: u, websocket: true}, ok && str(labels, "name") != "" && str(labels, "name_with_port") != ""
	}
	annotation := func(key string) string { return str(ingress, "metadata", "annotations", "k8s.apisix.apache.org/"+key) }
	// The controller writes its own defaults into every Ingress, so config.yaml's timeouts don't apply.
	u.timeouts = defaultTimeouts
	ok = ok && u.configure(dig(t.find("apisixupstreams", ns, name), "spec"))
	for key, timeout := range u.timeouts.byName() {
		if seconds, _ := strconv.Atoi(strings.TrimSuffix(annotation("upstream-"+key+"-timeout"), "s")); seconds > 0 {
			*timeout = time.Duration(seconds) * time.Second
		}
	}
	if retries, _ := strconv.Atoi(annotation("upstream-retries")); retries > 0 {
		u.retries = retries
	}
	return route{upstream: u, websocket: annotation("enable-websocket") == "true"}, ok
}
