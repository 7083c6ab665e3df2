#!/bin/bash
# The HTTP API of Rainbond's console, as the account in $token.

: "${console_url?where the console answers, without a path}"

. lib/runbook/rainbond/http.sh

# Prints the JSON of a success. Otherwise it prints the error and returns 1 if the console refused, 2 if it is unavailable or busy.
console() { # METHOD PATH [BODY [TYPE]]
  local body=${3:-} answer status json code
  answer=$(printf %s "$body" | http_request "$1" "$console_url/console/$2" "${token:+GRJWT $token}" "${4:-application/json}" "$(printf %s "$body" | wc -c)")
  status=$(http_status <<< "$answer")
  json=$(http_body <<< "$answer")
  # some errors come with status 200
  code=$(json_field code <<< "$json")
  if [ "$status:$code" = 200:200 ]; then printf '%s\n' "$json"; return; fi
  [ -n "$status" ] || { echo "The Rainbond console at $console_url is not responding" >&2; return 2; }
  echo "The Rainbond console returned $status for $1 /console/${2%%\?*}: $(json_field msg <<< "$json") $(json_field msg_show <<< "$json" | sed "s/Traceback.*//")" >&2
  case $status in 409 | 429) return 2 ;; 4??) return 1 ;; *) return 2 ;; esac
}
# Repeats a request while the console is unavailable, as during a MySQL failover. Only for requests that are safe to repeat.
console_patiently() {
  local until=$((SECONDS + 90)) result
  while :; do
    console "$@" && return 0 || result=$?
    if [ "$result" = 1 ] || [ "$SECONDS" -ge "$until" ]; then return "$result"; fi
    sleep 2
  done
}
# FILE: its line, percent-encoded. An owner can record a password with any characters.
form_value() { tr -d '\n' < "$1" | od -An -v -tx1 | tr -d '\n' | tr ' ' %; }
# Sets $token. The console reads this request as a form only.
console_login() { # USER PASSWORD-FILE
  local answer
  token=''
  answer=$(console_patiently POST users/login "nick_name=$1&password=$(form_value "$2")" application/x-www-form-urlencoded) || return
  token=$(json_field token <<< "$answer")
  [ -n "$token" ] || { echo "The Rainbond console accepted the login but sent no token" >&2; return 2; }
}
console_setting() { # NAME FIELD
  local answer
  answer=$(console_patiently GET config/info) || return 2
  grep -oE "\"$1\": *\{[^{}]*\}" <<< "$answer" | json_field "$2" || { echo "The Rainbond console has no setting $1" >&2; return 2; }
}
