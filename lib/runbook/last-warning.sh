#!/bin/bash
# `last_warning NAMESPACE [FIELD-SELECTOR]` prints the newest warning event on one line, if any. It sorts by time, because the API lists
# events by name.

last_warning() {
  kubectl -n "$1" get events --field-selector "type=Warning${2:+,$2}" --sort-by=.metadata.resourceVersion \
    -o 'go-template={{$last := ""}}{{range .items}}{{$last = .message}}{{end}}{{$last}}' | tr '\n' ' '
}
