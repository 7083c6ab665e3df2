#!/bin/bash
# `last_warning NAMESPACE [FIELD-SELECTOR]`: what its newest warning says, in one line; nothing where there is none. The API lists events by name.

last_warning() {
  kubectl -n "$1" get events --field-selector "type=Warning${2:+,$2}" --sort-by=.metadata.resourceVersion \
    -o 'go-template={{$last := ""}}{{range .items}}{{$last = .message}}{{end}}{{$last}}' | tr '\n' ' '
}
