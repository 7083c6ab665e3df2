// Builds the gateway's route table from the cluster's objects, as apisix-ingress-controller 1.8 does.
package main

import (
	"crypto/tls"
	"encoding/base64"
	"fmt"
	"net"
	"path"
	"slices"
)

type translator struct {
	k       *kube
	series  string
	config  gatewayConfig
	lists   map[string][]object // by resource name
	table   *routeTable
	secrets map[string]string // server name: API path of its TLS Secret
	pinned  map[string]pinnedSettings
}

func (t *translator) translate() (*routeTable, error) {
	resources := []string{core + "/services", core + "/endpoints", "/apis/networking.k8s.io/v1/ingresses"}
	if t.series == "6" {
		// Routes are listed before upstreams, so that a route never misses an ApisixUpstream that was created before it.
		resources = append(resources, apisix+"/apisixroutes", apisix+"/apisixupstreams", apisix+"/apisixtlses", apisix+"/apisixglobalrules")
	}
	t.lists, t.secrets = map[string][]object{}, map[string]string{}
	for _, resource := range resources {
		list, err := t.k.list(resource + "?resourceVersion=0")
		if err != nil {
			return nil, err
		}
		t.lists[path.Base(resource)] = list
	}
	t.table = &routeTable{tcp: map[int]upstream{}, certificates: map[string]*tls.Certificate{}}
	for _, ingress := range t.lists["ingresses"] {
		t.addIngress(ingress)
	}
	if t.series == "6" {
		t.addApisixResources()
	} else {
		t.addPlatformRoutes517()
	}
	return t.table, t.loadCertificates()
}

func (t *translator) find(resource, ns, name string) object {
	for _, o := range t.lists[resource] {
		if str(o, "metadata", "namespace") == ns && str(o, "metadata", "name") == name {
			return o
		}
	}
	return nil
}

// resolve finds a backend's nodes. It fails without the Service, its port (a name or number) or its Endpoints object.
func (t *translator) resolve(ns, name string, port any, clusterIP bool, limits timeouts) (u upstream, ok bool) {
	service, endpoints := t.find("services", ns, name), t.find("endpoints", ns, name)
	ports := items(service, "spec", "ports")
	i := slices.IndexFunc(ports, func(p object) bool { return str(p, "name") == port || fmt.Sprint(p["port"]) == fmt.Sprint(port) })
	if i < 0 || endpoints == nil {
		return u, false
	}
	u = upstream{name: fmt.Sprint(ns, "/", name, ":", ports[i]["port"], clusterIP), timeouts: limits}
	if clusterIP {
		u.nodes = []string{net.JoinHostPort(str(service, "spec", "clusterIP"), fmt.Sprint(ports[i]["port"]))}
		return u, true
	}
	for _, subset := range items(endpoints, "subsets") {
		for _, p := range items(subset, "ports") {
			if str(p, "name") != str(ports[i], "name") {
				continue
			}
			for _, address := range items(subset, "addresses") {
				u.nodes = append(u.nodes, net.JoinHostPort(str(address, "ip"), fmt.Sprint(p["port"])))
			}
		}
	}
	u.retries = len(u.nodes) - 1
	return u, true
}

// addPlatformRoutes517 adds the routes for which the stand-in's 5.17 operator creates no objects.
func (t *translator) addPlatformRoutes517() {
	ns := env("POD_NAMESPACE", "rbd-system")
	for name, port := range tcpRoutes {
		t.table.tcp[port], _ = t.resolve(ns, name, port, false, t.config.tcp)
	}
	registry, _ := t.resolve(ns, "rbd-hub", 5000, false, t.config.http)
	t.table.http = append(t.table.http, route{host: "goodrain.me", path: "/*", upstream: registry})
}

func (t *translator) useSecret(ns, name string, hosts []string) {
	for _, host := range hosts {
		t.secrets[host] = core + "/namespaces/" + ns + "/secrets/" + name
	}
}

func (t *translator) loadCertificates() error {
	for host, at := range t.secrets {
		secret, err := t.k.get(at)
		if notFound(err) {
			continue
		}
		if err != nil {
			return err
		}
		decode := func(kubernetesKey, apisixKey string) []byte {
			text := str(secret, "data", apisixKey)
			if text == "" {
				text = str(secret, "data", kubernetesKey)
			}
			b, _ := base64.StdEncoding.DecodeString(text)
			return b
		}
		if pair, err := tls.X509KeyPair(decode("tls.crt", "cert"), decode("tls.key", "key")); err != nil {
			say("%s: %v", at, err)
		} else {
			t.table.certificates[host] = &pair
		}
	}
	return nil
}
