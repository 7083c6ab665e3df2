#!/bin/bash
# Prints `proxy KIND WHERE URL` and `bypass WHERE LIST` for each source of proxy settings: this session (kubeadm copies it into static
# pods), /etc/environment, systemd, and the containerd and kubelet units. Package managers have separate proxies without a bypass list.
# Credentials never leave the host.
. lib/hosts/readings.sh

# URL: sets $clean to the URL without credentials.
without_secret() {
  clean=${1//[\"\']/}
  local scheme='' rest=$clean
  case $clean in *://*) scheme=${clean%%://*}:// rest=${clean#*://} ;; esac
  # Strip up to the last @, because a password may contain a slash.
  rest=${rest##*@}
  clean=$scheme${rest%%/*}
}
# WHERE NAME=VALUE
setting() {
  local where=$1 name=${2%%=*} value=${2#*=}
  value=${value%\"}; value=${value#\"}; value=${value%\'}; value=${value#\'}
  name=${name,,}
  case $name in
    http_proxy | https_proxy | all_proxy) [ -z "$value" ] || { without_secret "$value"; echo "proxy ${name%_proxy} $where $clean"; } ;;
    no_proxy) echo "bypass $where $value" ;;
  esac
}
print_proxies() {
  local name line file kind clean
  for name in {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY; do [ -z "${!name+x}" ] || setting session "$name=${!name}"; done
  if [ -r /etc/environment ]; then
    while IFS= read -r line || [ -n "$line" ]; do setting /etc/environment "${line#export }"; done < /etc/environment
  fi
  see_manager
  case $manager in *[Pp][Rr][Oo][Xx][Yy]=*)
    while IFS= read -r line; do setting systemd "$line"; done <<< "$(systemctl show-environment 2> /dev/null)" ;;
  esac
  for file in /etc/systemd/system/{containerd,kubelet}.service.d/*.conf /etc/default/{containerd,kubelet}; do
    [ -r "$file" ] || continue
    while IFS= read -r line || [ -n "$line" ]; do
      line=${line#Environment=}; line=${line#\"}; line=${line%\"}
      # A line can contain several assignments.
      while [[ $line =~ (^|[[:space:]\"])((http|https|all|no|HTTP|HTTPS|ALL|NO)_(proxy|PROXY)=([^[:space:]\"]*)) ]]; do
        setting "$file" "${BASH_REMATCH[2]}"
        line=${line#*"${BASH_REMATCH[2]}"}
      done
    done < "$file"
  done
  for file in /etc/apt/apt.conf /etc/apt/apt.conf.d/*; do
    [ -r "$file" ] || continue
    while IFS= read -r line; do
      if [[ $line =~ ^[[:space:]]*Acquire::(http|https)::[Pp]roxy[[:space:]]+\"([^\"]+)\" ]]; then
        kind=${BASH_REMATCH[1]}; without_secret "${BASH_REMATCH[2]}"
        [ "${clean#*://}" = DIRECT ] || echo "proxy $kind $file $clean"
      fi
    done < "$file"
  done
  for file in /etc/dnf/dnf.conf /etc/yum.conf; do
    [ -r "$file" ] || continue
    while IFS= read -r line; do
      if [[ $line =~ ^proxy[[:space:]]*=[[:space:]]*([^[:space:]]+) ]] && [ "${BASH_REMATCH[1]}" != _none_ ]; then
        without_secret "${BASH_REMATCH[1]}"; echo "proxy http $file $clean"
      fi
    done < "$file"
  done
}
