#!/bin/bash
# `push_images` copies images from the host's artifact folder to the registry of Rainbond's applications; `are_pushed` checks that they are there.
: "${images?one line per image and architecture: NAME:TAG ARCHITECTURE MANIFEST BLOB...; files by their SHA-256}"
: "${folder?where the files are}"
: "${server?of the registry, such as https://goodrain.me}"
: "${prefix?of repositories there, empty or ending with a slash}"
: "${entry?address of the built-in registry, empty for another one}"
: "${ca?PEM of its CA, or empty}"

docker=application/vnd.docker
login=
authorization=

# The login goes through a pipe: command lines are readable by all users. The built-in registry's certificate is self-signed.
call() { # AUTHORIZATION CURL-ARGUMENT...
  local options=(--silent --show-error --connect-timeout 10 --speed-limit 1 --speed-time 300)
  [ -z "$entry" ] || options+=(--insecure --noproxy '*' --resolve "${server#*://}:443:$entry")
  if [ -n "$ca" ]; then
    curl "${options[@]}" --cacert <(echo "$ca") --config <(printf 'header = "Authorization: %s"\n' "$1") "${@:2}"
  else
    curl "${options[@]}" --config <(printf 'header = "Authorization: %s"\n' "$1") "${@:2}"
  fi
}
header() { tr -d '\r' | awk -v name="$1:" 'tolower($1) == name { sub(/^[^ ]+ /, ""); found = $0 } END { print found }'; }

hub() { kubectl -n rbd-system get rainbondclusters.rainbond.io rainbondcluster -o "jsonpath={.spec.imageHub.$1}"; }

# Sets `authorization` for one repository: the login itself, or the token that the registry asks for.
sign_in() { # REPOSITORY
  local user password challenge realm service answer token
  if [ -z "$login" ]; then
    user=$(hub username) && password=$(hub password) || return 1
    [ -z "$user" ] || login="Basic $(printf '%s:%s' "$user" "$password" | base64 -w 0)"
  fi
  authorization=$login
  answer=$(call '' --dump-header - --output /dev/null "$server/v2/") || return 1
  challenge=$(header www-authenticate <<< "$answer")
  [[ $challenge == [Bb]earer* ]] || return 0
  realm=$(sed -nE 's/.*realm="([^"]*)".*/\1/p' <<< "$challenge")
  service=$(sed -nE 's/.*service="([^"]*)".*/\1/p' <<< "$challenge")
  [[ $server == http://* || $realm == https://* ]] || { echo "$server requires authentication at $realm, which does not use HTTPS"; return 1; }
  answer=$(call "$login" --get --data-urlencode "service=$service" --data-urlencode "scope=repository:$1:pull,push" --url "$realm") || return 1
  token=$(tr -d '\n' <<< "$answer" | sed -nE 's/.*"(access_)?token" *: *"([^"]*)".*/\2/p')
  [ -n "$token" ] || { echo "$realm returned no token for $1: check the registry username and password"; return 1; }
  authorization="Bearer $token"
}

# Prints the answer's headers, or what went wrong.
request() { # WANTED-STATUS WHAT CURL-ARGUMENT...
  local answer status
  answer=$(call "$authorization" --dump-header - --output /dev/null "${@:3}") || { echo "$server is not responding ($2)"; return 1; }
  status=$(awk '/^HTTP\// { status = $2 + 0 } END { print status }' <<< "$answer")
  [ "$status" = "$1" ] || { echo "$server returned $status for $2"; return 1; }
  echo "$answer"
}

push_blob() { # REPOSITORY SHA256
  local answer place
  sign_in "$1" || return 1
  request 200 "layer $2" --location --head "$server/v2/$1/blobs/sha256:$2" > /dev/null && return
  answer=$(request 202 "an upload to $1" --request POST --data '' "$server/v2/$1/blobs/uploads/") || { echo "$answer"; return 1; }
  place=$(header location <<< "$answer" | sed -E 's#^https?://[^/]+##')
  [[ $place == *\?* ]] && place+='&' || place+='?'
  answer=$(request 201 "layer $2 of $1" --header 'Content-Type: application/octet-stream' --upload-file "$folder/$2" "$server${place}digest=sha256:$2") || { echo "$answer"; return 1; }
}

push_manifest() { # REPOSITORY REFERENCE TYPE TEXT
  local answer
  sign_in "$1" || return 1
  answer=$(printf '%s' "$4" | request 201 "the manifest of $1" --request PUT --header "Content-Type: $3" --data-binary @- "$server/v2/$1/manifests/$2") || { echo "$answer"; return 1; }
}

# The built-in registry (distribution 2.6) accepts only Docker's media types. Layers and configuration are the same in both formats.
docker_manifest() { # FILE
  local text
  text=$(sed -e "s#application/vnd.oci.image.manifest.v1+json#$docker.distribution.manifest.v2+json#g" \
    -e "s#application/vnd.oci.image.config.v1+json#$docker.container.image.v1+json#g" \
    -e "s#application/vnd.oci.image.layer.v1.tar+gzip#$docker.image.rootfs.diff.tar.gzip#g" "$1")
  [[ $text == *"$docker.distribution.manifest.v2+json"* ]] || text="{\"mediaType\":\"$docker.distribution.manifest.v2+json\",${text#*\{}"
  printf '%s' "$text"
}

push_image() { # NAME:TAG
  local repository=$prefix${1%:*} name architecture manifest blobs blob text digest list=
  while read -r name architecture manifest blobs; do
    [ "$name" = "$1" ] || continue
    for blob in $blobs; do push_blob "$repository" "$blob" || return 1; done
    text=$(docker_manifest "$folder/$manifest")
    digest=sha256:$(printf '%s' "$text" | sha256sum | cut -c1-64)
    push_manifest "$repository" "$digest" "$docker.distribution.manifest.v2+json" "$text" || return 1
    list+="${list:+,}{\"mediaType\":\"$docker.distribution.manifest.v2+json\",\"size\":$(printf '%s' "$text" | wc -c),\"digest\":\"$digest\",\"platform\":{\"architecture\":\"$architecture\",\"os\":\"linux\"}}"
  done <<< "$images"
  push_manifest "$repository" "${1##*:}" "$docker.distribution.manifest.list.v2+json" \
    "{\"schemaVersion\":2,\"mediaType\":\"$docker.distribution.manifest.list.v2+json\",\"manifests\":[$list]}"
}

push_images() {
  local name names
  names=$(cut -d ' ' -f 1 <<< "$images" | sort -u)
  for name in $names; do push_image "$name" || return 1; done
}

are_pushed() {
  local name architecture rest list
  while read -r name architecture rest; do
    sign_in "$prefix${name%:*}" || return 1
    list=$(call "$authorization" --header "Accept: $docker.distribution.manifest.list.v2+json" "$server/v2/$prefix${name%:*}/manifests/${name##*:}") || return 1
    [[ ${list//[[:space:]]/} == *"\"architecture\":\"$architecture\""* ]] || { echo "$server has no $prefix$name for $architecture"; return 1; }
  done <<< "$images"
}
