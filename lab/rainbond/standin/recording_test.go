package main

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"testing"
)

// made gives what the operator of 6.x writes for all components, by kind and name.
func made(t *testing.T) map[string]object {
	all := map[string]object{}
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var o object
		if body, _ := io.ReadAll(r.Body); json.Unmarshal(body, &o) != nil {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		all[str(o, "kind")+"/"+str(o, "metadata", "name")] = o
	}))
	defer api.Close()
	account := t.TempDir()
	os.WriteFile(filepath.Join(account, "token"), nil, 0o600)
	nodes := []any{object{"name": "node-1", "internalIP": "10.0.0.11"}}
	o := &operator{k: &kube{api.URL, account, api.Client()}, ns: "rbd-system", series: "6", applied: map[string]appliedAt{},
		cluster: object{"spec": object{"installVersion": "v6.9.3-release", "nodesForGateway": nodes, "nodesForChaos": nodes}}}
	for name, p := range parts["6"] {
		if name == "rbd-db" { // the recording has an external database
			continue
		}
		if err := o.build(object{"metadata": object{"name": name}, "spec": object{"image": "a:1@b:1"}}, name, p); err != nil {
			t.Fatal(name, err)
		}
	}
	return all
}

// compare wants all that was recorded, where null means absent. Objects may have more fields; lists may not have more items.
func compare(t *testing.T, path string, recorded, found any) {
	switch wanted := recorded.(type) {
	case object:
		for key, value := range wanted {
			compare(t, path+"."+key, value, dig(found, key))
		}
	case []any:
		if items, _ := found.([]any); len(items) == len(wanted) {
			for i := range wanted {
				compare(t, path+"[]", wanted[i], items[i])
			}
			return
		}
		t.Errorf("%s: recorded %v, found %v", path, recorded, found)
	default:
		if !reflect.DeepEqual(recorded, found) {
			t.Errorf("%s: recorded %v, found %v", path, recorded, found)
		}
	}
}

func TestObjectsAreThoseOfTheRealOperator(t *testing.T) {
	text, err := os.ReadFile("../recorded/objects-6.9.3.json")
	var recorded []object
	if err != nil || json.Unmarshal(text, &recorded) != nil || len(recorded) == 0 {
		t.Fatal("no recording", err)
	}
	all := made(t)
	for _, o := range recorded {
		key := str(o, "kind") + "/" + str(o, "name")
		compare(t, key, o["spec"], all[key]["spec"])
		delete(all, key)
	}
	for key, o := range all {
		if kind := str(o, "kind"); kind != "Secret" && kind != "ConfigMap" && kind != "StorageClass" {
			t.Errorf("%s isn't in the recording", key)
		}
	}
}

func TestClaimIsThatOfTheRealWorker(t *testing.T) {
	text, err := os.ReadFile("../recorded/claim-6.9.3.json")
	var recorded object
	if err != nil || json.Unmarshal(text, &recorded) != nil {
		t.Fatal("no recording", err)
	}
	labels := dig(recorded, "metadata", "labels")
	compare(t, "claim", recorded, claimOf(object{"claim": "manual3", "application": "shop", "volume": object{"name": "data", "gib": 1.0},
		"id": str(labels, "service_id"), "alias": str(labels, "service_alias"), "version": str(labels, "version")}))
}
