// The console's applications: stateless and stateful components from an image, with one port and one volume.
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
	teamPath      = "teams/([\\w-]+)/"
	componentPath = teamPath + "apps/([\\w-]+)/"
)

var applicationRoutes = []consoleRoute{
	{"GET " + teamPath + "groups", false, inTeam(listApplications)},
	{"POST " + teamPath + "groups", false, inTeam(createApplication)},
	{"DELETE " + teamPath + "groups/(\\d+)/handle", false, inTeam(deleteApplication)},
	{"POST " + teamPath + "apps/docker_run", false, inTeam(createComponent)},
	{"PUT " + componentPath + "buildsource", false, changing(func(r *request, c object) {
		c["image"] = str(r.json, "image")
	})},
	{"PUT " + componentPath + "deploytype", false, changing(setType)},
	{"POST " + componentPath + "envs", false, changing(addVariable)},
	{"POST " + componentPath + "dependency", false, changing(addDependency)},
	{"POST " + componentPath + "horizontal", false, changing(scale)},
	{"POST " + componentPath + "ports", false, changing(func(r *request, c object) {
		c["port"], c["protocol"], c["inner"] = r.json["port"], r.json["protocol"], r.json["is_inner_service"]
	})},
	{"POST " + componentPath + "volumes", false, changing(func(r *request, c object) {
		c["volume"] = object{"name": r.json["volume_name"], "path": r.json["volume_path"], "gib": r.json["volume_capacity"]}
	})},
	{"POST " + componentPath + "build", false, changing(func(r *request, c object) {
		r.mustCallRegion(400, "call cloud api failure", "GET", "/v2/health", nil)
		r.sql("UPDATE tenant_service SET create_status = 'complete' WHERE service_alias = ?", r.parts[1])
		if c["complete"] = true; r.json["is_deploy"] != false {
			deploy(r, c)
		}
	})},
	{"PUT " + componentPath + "ports/(\\d+)", false, changing(openPort)},
	{"POST " + componentPath + "deploy", false, changing(deploy)},
	{"POST " + componentPath + "stop", false, sending("/v2/stop")},
	{"POST " + componentPath + "start", false, sending("/v2/scale")},
	{"GET " + componentPath + "ports", false, inTeam(func(r *request) object {
		c, domains := r.component(), []any{}
		if host := str(c, "host"); host != "" {
			domains = append(domains, object{"protocol": "http", "domain_name": host})
		}
		return list([]any{object{"container_port": c["port"], "bind_domains": domains}})
	})},
	{"GET " + componentPath + "status", false, inTeam(func(r *request) object {
		state, err := r.callRegion("POST", "/v2/state", r.component())
		if err != nil {
			return bean(object{"status": "unKnow"})
		}
		return bean(object{"status": state["status"]})
	})},
	{"GET " + componentPath + "pods", false, inTeam(func(r *request) object {
		return list(r.mustCallRegion(500, "system error", "POST", "/v2/state", r.component())["pods"])
	})},
}

func inTeam(answer func(*request) object) func(*request) object {
	return func(r *request) object {
		r.needTeam()
		if !r.findRegion(r.URL.Query().Get("region_name")) {
			panic(refusal{404, "region not found"})
		}
		return answer(r)
	}
}

func (r *request) component() (c object) {
	rows := r.sql("SELECT spec, ID FROM tenant_service WHERE service_alias = ?", r.parts[1])
	if len(rows) == 0 {
		panic(refusal{404, "service not found"})
	}
	json.Unmarshal([]byte(rows[0][0]), &c)
	c["claim"] = "manual" + rows[0][1]
	return c
}

func changing(change func(*request, object)) func(*request) object {
	return inTeam(func(r *request) object {
		c := r.component()
		change(r, c)
		spec, _ := json.Marshal(c)
		r.sql("UPDATE tenant_service SET spec = ? WHERE service_alias = ?", string(spec), r.parts[1])
		return bean(object{})
	})
}

// sending passes the unchanged component to the region.
func sending(path string) func(*request) object {
	return inTeam(func(r *request) object {
		r.mustCallRegion(507, "component error", "POST", path, r.component())
		return bean(object{})
	})
}

func listApplications(r *request) object {
	type application struct {
		Name string `json:"group_name"`
		ID   int    `json:"group_id"`
		Note string `json:"group_note"`
	}
	all := []application{}
	for _, row := range r.sql("SELECT group_name, ID, note FROM service_group") {
		id, _ := strconv.Atoi(row[1])
		all = append(all, application{row[0], id, row[2]})
	}
	return list(all)
}

func createApplication(r *request) object {
	name := str(r.json, "k8s_app")
	if len(r.sql("SELECT ID FROM tenant_region")) == 0 {
		panic(refusal{404, "the team has no region"})
	}
	if name == "" || len(r.sql("SELECT ID FROM service_group WHERE k8s_app = ?", name)) > 0 {
		panic(refusal{400, "k8s app name exists"})
	}
	r.mustCallRegion(500, "system error", "GET", "/v2/health", nil)
	r.sql("INSERT INTO service_group (group_name, k8s_app, note) VALUES (?, ?, ?)", str(r.json, "app_name"), name, str(r.json, "note"))
	id, _ := strconv.Atoi(r.sql("SELECT ID FROM service_group WHERE k8s_app = ?", name)[0][0])
	return bean(object{"group_id": id, "app_id": id})
}

func deleteApplication(r *request) object {
	if len(r.sql("SELECT ID FROM service_group WHERE ID = ?", r.parts[1])) == 0 {
		panic(refusal{404, "app not found"})
	}
	for _, row := range r.sql("SELECT spec FROM tenant_service WHERE group_id = ?", r.parts[1]) {
		var c object
		if json.Unmarshal([]byte(row[0]), &c); c["complete"] == true {
			r.mustCallRegion(500, "failed to request region api", "POST", "/v2/delete", c)
		}
	}
	r.sql("DELETE FROM tenant_service WHERE group_id = ?", r.parts[1])
	r.sql("DELETE FROM service_group_relation WHERE group_id = ?", r.parts[1])
	r.sql("DELETE FROM service_group WHERE ID = ?", r.parts[1])
	return bean(object{})
}

// createComponent leaves the image empty: the real one takes it from a check of the source, or from `buildsource`.
func createComponent(r *request) object {
	group := num(r.json, 0, "group_id")
	applications := r.sql("SELECT k8s_app FROM service_group WHERE ID = ?", group)
	if len(applications) == 0 || str(r.json, "image_type") == "" || str(r.json, "docker_cmd") == "" {
		panic(refusal{400, "params error"})
	}
	id := randomHex(16)
	alias := "gr" + id[26:]
	spec, _ := json.Marshal(object{"id": id, "alias": alias, "namespace": r.parts[0], "application": applications[0][0], "name": r.json["k8s_component_name"]})
	r.sql("INSERT INTO tenant_service (service_alias, group_id, spec, service_id, tenant_id, service_cname, k8s_component_name, service_region) VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
		alias, group, string(spec), id, idOf(r.parts[0]), str(r.json, "service_cname"), str(r.json, "k8s_component_name"), r.URL.Query().Get("region_name"))
	r.sql("INSERT INTO service_group_relation (service_id, group_id) VALUES (?, ?)", id, group)
	return bean(object{"service_id": id, "service_alias": alias})
}

func setType(r *request, c object) {
	method := str(r.json, "extend_method")
	if !slices.Contains([]string{"stateless_singleton", "stateless_multiple", "state_singleton", "state_multiple"}, method) {
		panic(refusal{400, "do not support service type"})
	}
	c["type"] = method
}

func addVariable(r *request, c object) {
	name, scope := str(r.json, "attr_name"), str(r.json, "scope")
	if name == "" || (scope != "inner" && scope != "outer") {
		panic(refusal{400, "params error"})
	}
	c["env"] = append(items(c, "env"), object{"name": name, "value": str(r.json, "attr_value")})
}

// addDependency reaches the pods at the next deployment, as in the real console.
func addDependency(r *request, c object) {
	id := str(r.json, "dep_service_id")
	if id == "" || id == str(c, "id") {
		panic(refusal{400, "invalid dependency"})
	}
	rows := r.sql("SELECT spec FROM tenant_service WHERE service_id = ?", id)
	if len(rows) == 0 {
		panic(refusal{404, "dependency service not found"})
	}
	var other object
	if json.Unmarshal([]byte(rows[0][0]), &other); other["inner"] != true {
		panic(refusal{201, "the dependency has no inner port"})
	}
	c["dependencies"] = strings.TrimPrefix(str(c, "dependencies")+","+workloadOf(other)+":"+id, ",")
}

func scale(r *request, c object) {
	replicas := num(r.json, 0, "new_node")
	if replicas == 0 {
		panic(refusal{400, "node is null"})
	}
	if replicas > 1 && strings.HasSuffix(str(c, "type"), "_singleton") {
		panic(refusal{409, "singleton component, do not allow"})
	}
	// The real console also reports success, and changes nothing, for a component that isn't in the region yet.
	if c["complete"] != true {
		return
	}
	if c["replicas"] = replicas; c["version"] != nil {
		r.mustCallRegion(507, "component error", "POST", "/v2/scale", c)
	}
}

func openPort(r *request, c object) {
	if fmt.Sprint(c["port"]) != r.parts[2] {
		panic("no such port")
	}
	if c["inner"] != true || str(r.json, "action") != "open_outer" {
		panic(refusal{404, "inner port is not open"})
	}
	c["host"] = fmt.Sprintf("%s-%s-%s.%s", c["alias"], r.parts[2], r.parts[0], r.region[1])
	r.mustCallRegion(412, "change port fail", "POST", "/v2/route", c)
}

func deploy(r *request, c object) {
	if c["complete"] != true {
		panic(refusal{404, "the component isn't in the region"})
	}
	// The real rbd-api refuses until the previous deployment has ended or is three minutes old, even if its task was lost.
	if time.Since(time.Unix(int64(num(c, 0, "deployedAt")), 0)) < 3*time.Minute {
		if state, err := r.callRegion("POST", "/v2/state", c); err == nil && str(state, "version") != str(c, "version") {
			panic(refusal{409, "deploy app error"})
		}
	}
	c["version"], c["deployedAt"] = randomHex(8), time.Now().Unix()
	r.mustCallRegion(507, "deploy app error", "POST", "/v2/build", c)
}
