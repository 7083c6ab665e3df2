#!/bin/bash
# `images_of NAME` prints the images of that repository that Rainbond's pods run, ignoring terminating and finished pods.
running=
read_images() {
  running=$(kubectl -n rbd-system get pods -o 'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{if and (ne .status.phase "Succeeded") (ne .status.phase "Failed")}}{{range .spec.containers}}{{.image}}{{"\n"}}{{end}}{{end}}{{end}}{{end}}') || { echo 'Could not list the pods in rbd-system'; return 1; }
}
images_of() { awk -v name="$1:" 'index($0, name) == 1 && !seen[$0]++' <<< "$running"; }
