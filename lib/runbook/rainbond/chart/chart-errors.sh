#!/bin/bash
# Turns the output of a failed helm into a cause, because helm has one exit status for all. `complain KEY WHAT` ends the step.
: "${chart_url?the repository}"
: "${chart_host?its host and port}"

complain() { # KEY WHAT
  printf 'Chart repository (%s) %s: %s\n' "$1" "$chart_url" "$2" >&2
  exit 1
}
late() { [ "$1" != 124 ] || echo ': timed out'; } # EXIT STATUS OF timeout
fail() { # HELM-OUTPUT
  printf '%s\n' "$1" >&2
  local host=$chart_host
  case $1 in
    *proxyconnect*) complain proxy 'helm cannot connect through the proxy configured on this host (/etc/environment)' ;;
    *'no such host'* | *'server misbehaving'* | *'name resolution'*) complain name "this host cannot resolve $host" ;;
    *'connection refused'*) complain refused "$host refused the connection: nothing is listening on the port, or a firewall rejects it" ;;
    *'HTTP response to HTTPS client'* | *'not look like a TLS handshake'*) complain plain "$host serves plain HTTP, but the plan specifies TLS" ;;
    *x509:*) complain tls "this host does not trust the certificate of $host: add its CA to the plan, or fix the certificate" ;;
    *'i/o timeout'* | *'deadline exceeded'* | *'handshake timeout'* | *Client.Timeout* | *'no route to host'* | *'network is unreachable'* | *'timed out'*) complain timeout "$host is not responding" ;;
    *401*nauthorized*) complain login "$host requires a username and password, or rejected those in the plan (401)" ;;
    *403*orbidden* | *denied*) complain forbidden "$host denied access to the user in the plan (403)" ;;
    *404* | *'not found'* | *'not a valid chart repository'*) complain absent 'repository or chart not found (404)' ;;
    *) complain other 'helm failed; see its output above' ;;
  esac
}
