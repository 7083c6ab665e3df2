#!/bin/bash
# Queries etcd's JSON gateway with curl and the host's certificates, because etcdctl exists only in a container that may be stopped. ADDRESS
# can also be a URL from `etcd_servers`; an external etcd is then accessed with the local API server's settings.
api_flag() { sed -n "s/^ *- --$1=//p" /etc/kubernetes/manifests/kube-apiserver.yaml; }
etcd_servers() { api_flag etcd-servers | tr , ' '; }
etcd_curl() { # ADDRESS PATH BODY OPTION…
  local pki=/etc/kubernetes/pki/etcd url=https://$1:2379
  local ca=$pki/ca.crt certificate=$pki/healthcheck-client.crt key=$pki/healthcheck-client.key
  if [[ $1 == *://* ]]; then url=${1%/} ca=$(api_flag etcd-cafile) certificate=$(api_flag etcd-certfile) key=$(api_flag etcd-keyfile); fi
  curl -sS -f --noproxy '*' "${@:4}" ${ca:+--cacert "$ca"} ${certificate:+--cert "$certificate" --key "$key"} \
    -X POST -H 'Content-Type: application/json' -d "$3" "$url/v3/$2"
}
etcd_ask() { etcd_curl "$1" "$2" "$3" -m 5 2>/dev/null; } # ADDRESS PATH BODY
etcd_members() { # ADDRESS: prints ID, voter|learner, started|unstarted and peer URL for each member
  local answer line id url role started
  answer=$(etcd_ask "$1" cluster/member/list '{}') || return 1
  printf '%s' "$answer" | tr '{' '\n' | grep '"peerURLs"' | while read -r line; do
    id=$(printf '%s' "$line" | grep -o '"ID":"[0-9]*"' | cut -d'"' -f4)
    url=$(printf '%s' "$line" | grep -o '"peerURLs":\["[^"]*"' | cut -d'"' -f4)
    role=voter started=unstarted
    case $line in *'"isLearner":true'*) role=learner ;; esac
    case $line in *'"name":"'?*) started=started ;; esac
    echo "$id $role $started $url"
  done
}
etcd_votes() { # ADDRESS: prints the member's status; succeeds if it is a voter and has a leader
  local answer
  answer=$(etcd_ask "$1" maintenance/status '{}') || { echo "etcd at $1 is not responding"; return 1; }
  case $answer in *'"isLearner":true'*) echo "etcd member $1 is still a learner"; return 1 ;; esac
  case $answer in *'"leader":"'[1-9]*) echo "etcd member $1 is a voting member" ;; *) echo "etcd member $1 has no leader"; return 1 ;; esac
}
