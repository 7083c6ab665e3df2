// The ApisixRoutes that the 6.x operator creates for the platform's own Services.
package main

var tcpRoutes = map[string]int{"rbd-app-ui": 7070, "rbd-api-api": 8443, "rbd-api-websocket": 6060, "rbd-api-healthz": 8889}

// route creates a Service's route, if it has one. These routes go to the cluster IP, so the gateway has no second node to retry.
func (o *operator) route(c object, s service) error {
	backend := object{"serviceName": s.name, "servicePort": s.ports[0].port, "resolveGranularity": "service"}
	var spec object
	switch {
	case tcpRoutes[s.name] != 0:
		spec = object{"stream": []any{object{"name": s.name, "protocol": "TCP", "match": object{"ingressPort": tcpRoutes[s.name]}, "backend": backend}}}
	case s.name == "rbd-hub":
		spec = object{"http": []any{object{"name": s.name, "match": object{"hosts": []any{"goodrain.me"}, "paths": []any{"/*"}}, "backends": []any{backend}}}}
	default:
		return nil
	}
	return o.ensure("apisixroutes", object{"apiVersion": "apisix.apache.org/v2", "kind": "ApisixRoute", "metadata": o.meta(c, s.name), "spec": spec})
}
