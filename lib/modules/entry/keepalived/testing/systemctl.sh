#!/bin/bash
# systemctl for one real Keepalived, whose files are in the current folder.
running() { [ -s main.pid ] && kill -0 "$(< main.pid)" 2> /dev/null; }
start() {
  keepalived --dont-fork --vrrp --log-console --no-syslog -f "$PWD/keepalived.conf" -p "$PWD/main.pid" -r "$PWD/vrrp.pid" >> log 2>&1 < /dev/null &
  until [ -s vrrp.pid ]; do kill -0 $! || exit 1; sleep 0.05; done
}
stop() {
  ! running || kill "$(< main.pid)"
  while running; do sleep 0.05; done
}
case $1 in
  is-active) running ;;
  start | stop) "$1" ;;
  restart) stop; start ;;
  reload) kill -HUP "$(< main.pid)" ;;
  *) echo "unexpected: systemctl $*" >&2; exit 2 ;;
esac
