#!/bin/bash
# Makes an image of the folder `root` in the working directory and pushes it to Rainbond's registry, with the login in $registry_login.

: "${registry_url?scheme and host of the registry}"
: "${registry_at?ADDRESS:PORT to connect to; empty for the host of the URL}"
: "${registry_ca?file with the CA of its certificate; empty for the CAs of the host; none to accept any certificate}"

. lib/runbook/rainbond/http.sh

read_registry_login() { # in base64, as Basic authentication sends it; nothing for a registry without a login
  kubectl -n rbd-system get rainbondclusters.rainbond.io rainbondcluster -o 'go-template={{with .spec.imageHub}}{{if .username}}{{.username}}:{{.password}}{{end}}{{end}}' | base64 -w 0
}
registry_request() { # METHOD URL AUTHORIZATION TYPE FILE
  local host=${2#*://} http_tls='' check=-verify_hostname at=''
  host=${host%%[:/]*}
  [[ ! $host =~ ^[0-9.]+$ ]] || check=-verify_ip
  [ "$registry_ca" = none ] || http_tls="-verify_return_error $check $host${registry_ca:+ -CAfile $registry_ca}"
  [[ $2 != "$registry_url"/* ]] || at=$registry_at
  http_request "$1" "$2" "$3" "$4" "$(stat -c %s "$5")" "$at" < "$5"
}
# Harbor and most hosted registries exchange the login for a token.
registry_authorization() { # REPOSITORY
  local basic=${registry_login:+Basic $registry_login} challenge realm service answer token
  challenge=$(registry_request GET "$registry_url/v2/" '' text/plain /dev/null | http_header www-authenticate)
  [[ $challenge == [Bb]earer\ * ]] || { echo "$basic"; return; }
  realm=$(sed -nE 's/.*realm="([^"]*)".*/\1/p' <<< "$challenge")
  service=$(sed -nE 's/.*service="([^"]*)".*/\1/p' <<< "$challenge" | sed 's/ /%20/g')
  answer=$(registry_request GET "$realm?service=$service&scope=repository:$1:pull,push" "$basic" text/plain /dev/null)
  registry_answered 200 "$answer" 'the login request' >&2 || return 1
  token=$(http_body <<< "$answer" | json_field token)
  echo "Bearer ${token:-$(http_body <<< "$answer" | json_field access_token)}"
}
registry_answered() { # STATUS ANSWER WHAT
  local line=${2%%$'\n'*}
  [ "$(http_status <<< "$2")" != "$1" ] || return 0
  echo "the registry ${registry_at:-$registry_url} returned '${line:-no response}' for $3"
  return 1
}
digest() { sha256sum "$1" | cut -c1-64; }
push_blob() { # REPOSITORY AUTHORIZATION FILE
  local answer place
  answer=$(registry_request POST "$registry_url/v2/$1/blobs/uploads/" "$2" application/octet-stream /dev/null)
  registry_answered 202 "$answer" 'the upload request' || return 1
  place=$(http_header location <<< "$answer" | sed -E 's#^https?://[^/]+##')
  case $place in *\?*) place="$place&" ;; *) place="$place?" ;; esac
  answer=$(registry_request PUT "$registry_url${place}digest=sha256:$(digest "$3")" "$2" application/octet-stream "$3")
  registry_answered 201 "$answer" 'the layer upload'
}
push_image() { # REPOSITORY TAG
  local authorization answer
  authorization=$(registry_authorization "$1") || return 1
  push_blob "$1" "$authorization" layer.tar.gz && push_blob "$1" "$authorization" config.json || return 1
  answer=$(registry_request PUT "$registry_url/v2/$1/manifests/$2" "$authorization" application/vnd.docker.distribution.manifest.v2+json manifest.json)
  registry_answered 201 "$answer" 'the manifest upload'
}
make_image() { # ARCHITECTURE CONFIG
  local media=application/vnd.docker
  chmod -R 0755 root
  (cd root && tar --owner=0 --group=0 --numeric-owner --mtime=@0 -cf ../layer.tar -- *)
  gzip -n -c layer.tar > layer.tar.gz
  printf '{"architecture":"%s","os":"linux","config":%s,"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' "$1" "$2" "$(digest layer.tar)" > config.json
  printf '{"schemaVersion":2,"mediaType":"%s","config":{"mediaType":"%s","size":%s,"digest":"sha256:%s"},"layers":[{"mediaType":"%s","size":%s,"digest":"sha256:%s"}]}' \
    "$media.distribution.manifest.v2+json" "$media.container.image.v1+json" "$(stat -c %s config.json)" "$(digest config.json)" \
    "$media.image.rootfs.diff.tar.gzip" "$(stat -c %s layer.tar.gz)" "$(digest layer.tar.gz)" > manifest.json
}
