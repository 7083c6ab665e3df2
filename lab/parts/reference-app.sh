# The reference application's images (lab/reference-app): Debian's PostgreSQL, and a web server that uses psql.

reference_root() { # ROOT BASE UNPACKED PROGRAM...: BusyBox, and these files of the packages with their libraries
  local r=$1 base=$2 all=$3 libs=/usr/lib/x86_64-linux-gnu program
  shift 3
  mkdir -p "$r"/{tmp,etc,lib64} "$r$libs"
  chmod 1777 "$r/tmp"
  add_busybox "$r" "$base"
  cp -L "$base/lib64/ld-linux-x86-64.so.2" "$r/lib64/"
  (cd "$all" && cp --parents -t "$r" "$@") || die "PostgreSQL's packages lack one of: $*"
  for program in "$@"; do
    "$r/lib64/ld-linux-x86-64.so.2" --library-path "$all$libs:$all/lib/x86_64-linux-gnu:$base$libs" --list "$all/$program"
  done | awk '$2 == "=>" && $3 !~ /ld-linux/ {print $3}' | sort -u | xargs cp -L -t "$r$libs" || die "cannot collect PostgreSQL's libraries"
  printf 'root:x:0:0::/:/bin/sh\npostgres:x:999:999::/tmp:/bin/sh\n' > "$r/etc/passwd"
  printf 'root:x:0:\npostgres:x:999:\n' > "$r/etc/group"
}

reference_image() { # ROOT FOLDER CONFIG: writes the two blobs that a registry needs
  mkdir -p "$2"
  chmod -R a+rX "$1"
  pack "$1" > "$2/layer.tar"
  jq -nc --argjson config "$3" --arg layer "$(sha256sum "$2/layer.tar" | cut -c1-64)" '{architecture: "amd64", os: "linux",
    created: "2026-01-01T00:00:00Z", $config, rootfs: {type: "layers", diff_ids: ["sha256:" + $layer]}}' > "$2/config.json"
  gzip -n -3 "$2/layer.tar"
}

# Prints a folder with postgres/ and web/, made once.
make_reference_app() {
  local base packages out t deb pg
  base=$(make_base)
  packages=$(packages_folder "$base" postgresql postgresql)
  out=$cache/reference-app-$({ echo "$packages"; cat "$here"/parts/{images,reference-app}.sh "$here"/reference-app/{entrypoint,orders}; } | sha256sum | cut -c1-12)
  if [ ! -d "$out" ]; then
    t=$cache/reference-app.$BASHPID
    mkdir -p "$t/all"
    for deb in "$packages"/*.deb; do
      # The largest packages serve only JIT compilation and Debian's own scripts.
      case ${deb##*/} in libllvm* | libz3* | *perl* | locales*) ;; *) dpkg-deb -x "$deb" "$t/all" ;; esac
    done
    pg=$(cd "$t/all" && echo usr/lib/postgresql/*)

    reference_root "$t/postgres" "$base" "$t/all" "$pg"/bin/{postgres,initdb}
    (cd "$t/all" && cp -r --parents -t "$t/postgres" "$pg"/lib/{plpgsql,dict_snowball}.so usr/share/postgresql)
    mkdir -p "$t/postgres"/{var/lib/postgresql/data,usr/share/zoneinfo}
    install -m 755 "$here/reference-app/entrypoint" "$t/postgres/"
    install -m 4755 "$base/usr/bin/chown" "$t/postgres/bin/chown-as-root"
    reference_image "$t/postgres" "$t/out/postgres" '{"User": "999:999", "Entrypoint": ["/entrypoint"], "StopSignal": "SIGINT",
      "Env": ["PATH=/bin:/'"$pg"'/bin", "PGDATA=/var/lib/postgresql/data"]}'

    reference_root "$t/web" "$base" "$t/all" "$pg/bin/psql"
    install -D -m 755 "$here/reference-app/orders" "$t/web/www/cgi-bin/orders"
    echo 'Reference application' > "$t/web/www/index.html"
    # As PID 1, httpd ignores SIGTERM.
    reference_image "$t/web" "$t/out/web" '{"User": "999:999", "Entrypoint": ["/bin/httpd", "-f", "-h", "/www", "-p", "8080"],
      "StopSignal": "SIGKILL", "Env": ["PATH=/bin:/'"$pg"'/bin"]}'

    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}
