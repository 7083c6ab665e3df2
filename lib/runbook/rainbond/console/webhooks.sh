#!/bin/bash
# Checks the webhook route with the ID of a component that doesn't exist.
: "${allowed_at?gateway address at which this host is an allowed client; may be empty}"
: "${denied_at?gateway address at which it is denied; may be empty}"
. lib/runbook/rainbond/http.sh

webhook_returns() { # ADDRESS STATUS-PATTERN
  local status
  status=$(printf '{}' | http_request POST "http://webhooks.slipway.invalid/console/webhooks/$(printf %032d 0)" '' application/json 2 "$1:80" | http_status)
  [[ $status =~ $2 ]] || { echo "the gateway at $1 returned ${status:-no response} for a test webhook, expected $2"; return 1; }
}

webhooks_served() {
  if [ -n "$denied_at" ]; then
    webhook_returns "$denied_at" 403 || return 1
    echo "The gateway denies webhooks from the cluster's hosts"
  fi
  if [ -n "$allowed_at" ]; then
    # The console's errors for an unknown component. The gateway's own are 403, 404 and 502 to 504.
    webhook_returns "$allowed_at" '400|500' || return 1
    echo 'The console receives webhooks from an allowed client'
  fi
}
