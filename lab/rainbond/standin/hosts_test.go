package main

import (
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
)

func TestHostsJobRunsForNewNodes(t *testing.T) {
	var calls []string
	unavailable := false
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		calls = append(calls, r.Method)
		if unavailable && r.Method == "PATCH" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}))
	defer api.Close()
	account := t.TempDir()
	if err := os.WriteFile(account+"/token", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	o := &operator{k: &kube{base: api.URL, folder: account, client: api.Client()}, ns: "rbd-system"}
	// All nodes have one name, as a lost host and its replacement do.
	node := func(uid, ready string) object {
		return object{"metadata": object{"name": "host", "uid": uid},
			"status": object{"conditions": []any{object{"type": "Ready", "status": ready}}}}
	}
	first := node("a", "True")
	for _, step := range []struct {
		what        string
		second      object
		unavailable bool
		calls       string
	}{
		{"the operator starts", node("b", "True"), false, "DELETE PATCH"},
		{"nothing changes", node("b", "True"), false, ""},
		{"a node fails", node("b", "Unknown"), false, ""},
		{"it returns", node("b", "True"), false, ""},
		{"its replacement joins", node("c", "False"), false, ""},
		{"it is Ready, but the job can't be created", node("c", "True"), true, "DELETE PATCH"},
		{"the next attempt", node("c", "True"), false, "DELETE PATCH"},
		{"nothing changes again", node("c", "True"), false, ""},
	} {
		calls, unavailable, o.nodes = nil, step.unavailable, []object{first, step.second}
		err := o.hostsJob(object{})
		if got := strings.Join(calls, " "); got != step.calls || (err != nil) != step.unavailable {
			t.Fatalf("%s: calls %q, want %q; error: %v", step.what, got, step.calls, err)
		}
	}
}
