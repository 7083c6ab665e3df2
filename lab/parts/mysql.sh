# MySQL and HAProxy as images, for services that the product sets up in the cluster. Debian 12 has no MySQL, so it comes from conda-forge, in the
# series that the product installs. One root for both: every host imports it.

mysql_packages='mysql-server=8.4 mysql-client=8.4'

mysql_root() { # ROOT BASE MYSQL HAPROXY
  local r=$1 base=$2 mysql=$3 all=$1.all libs=/usr/lib/x86_64-linux-gnu deb program programs name file
  mkdir -p "$all" "$r"/{tmp,run,etc,proc,var/lib,usr/{bin,sbin,lib64,lib/plugin,share/mysql}} "$r$libs"
  chmod 1777 "$r/tmp"
  ln -s usr/bin "$r/bin"; ln -s usr/sbin "$r/sbin"; ln -s usr/lib "$r/lib"; ln -s usr/lib64 "$r/lib64"
  cp "$mysql/bin/mysqld" "$r/usr/sbin/"
  cp "$mysql"/bin/{mysql,mysqldump} "$r/usr/bin/"
  cp "$mysql"/lib/plugin/*.so "$r/usr/lib/plugin/"
  cp -r "$mysql"/share/mysql/{charsets,english} "$r/usr/share/mysql/"
  for deb in "$4"/*.deb; do dpkg-deb -x "$deb" "$all"; done
  cp "$all/usr/sbin/haproxy" "$r/usr/sbin/"
  # What the product's scripts use in these images. The published mysql:8.4 has all of them: its Dockerfile installs gzip, and Oracle Linux's slim
  # image has coreutils and sed. perl is for the image of HAProxy.
  programs=(bash cat chown date gzip mkdir mv perl rm sed sha256sum sleep stat tee timeout touch)
  for program in "${programs[@]}"; do cp -L "$base/usr/bin/$program" "$r/usr/bin/"; done
  ln -s bash "$r/usr/bin/sh"
  cp -r "$base$libs/perl-base" "$r$libs/"
  cp -L "$base/lib64/ld-linux-x86-64.so.2" "$r/usr/lib64/"
  for program in "${programs[@]/#/$r/usr/bin/}" "$r/usr/sbin/haproxy" "$mysql"/bin/{mysqld,mysql,mysqldump} "$mysql/lib/plugin/group_replication.so"; do
    "$r/usr/lib64/ld-linux-x86-64.so.2" --library-path "$all$libs:$all/lib/x86_64-linux-gnu:$base$libs" --list "$program"
  done | awk '$2 == "=>" && $3 !~ /ld-linux/ {print $1, $3}' | sort -u | while read -r name file; do
    # MySQL looks for its own libraries in ../lib. Some have the same names as Debian's, which HAProxy needs.
    if [[ $file == "$mysql"/* ]]; then cp -L "$file" "$r/usr/lib/$name"; else cp -L "$file" "$r$libs/$name"; fi
  done
  printf 'root:x:0:0:root:/:/bin/sh\nmysql:x:999:999::/:/bin/false\nhaproxy:x:99:99::/:/bin/false\n' > "$r/etc/passwd"
  printf 'root:x:0:\nmysql:x:999:\nhaproxy:x:99:\n' > "$r/etc/group"
  rm -rf "$all"
}

# make_mysql BASE: prints a folder with images/, made once
make_mysql() {
  local base=$1 id out t haproxy config
  haproxy=$(packages_folder "$base" haproxy haproxy)
  id=$( { echo "$haproxy"; cat "$here/parts/mysql.sh"; } | sha256sum | cut -c1-12)
  out=$cache/mysql-images-$id
  if [ ! -d "$out" ]; then
    command -v micromamba > /dev/null || die 'the image of MySQL is made from conda-forge: install micromamba'
    t=$cache/mysql-images.$BASHPID
    rm -rf "$t"
    mkdir -p "$t/out/images" "$t/stage"
    echo 'making the image of MySQL' >&2
    # --relocate-prefix: the folders that are compiled into the programs become those in the image
    # shellcheck disable=SC2086
    micromamba create --yes --prefix "$t/mysql" --relocate-prefix /usr --override-channels --channel conda-forge $mysql_packages \
      > "$cache/mysql.log" 2>&1 < /dev/null || { rm -rf "$t"; die "micromamba cannot install $mysql_packages, see $cache/mysql.log"; }
    mysql_root "$t/root" "$base" "$t/mysql" "$haproxy"
    pack "$t/root" > "$t/layer.tar"
    config='{"Env": ["PATH=/usr/sbin:/usr/bin"], "Labels": {"slipway.lab": "MySQL 8.4 of conda-forge and HAProxy 2.6 of Debian"}}'
    add_image "$t/layer.tar" "$t/stage" "$config" <<< docker.io/library/mysql:8.4
    # The user and the stop signal are those of the published image.
    add_image "$t/layer.tar" "$t/stage" "$(jq -c '. + {User: "haproxy", StopSignal: "SIGUSR1"}' <<< "$config")" <<< docker.io/library/haproxy:3.2
    pack_images "$t/stage" "$t/out/images/mysql-group.tar.zst"
    mv -T "$t/out" "$out" 2> /dev/null || [ -d "$out" ] || die "cannot write $out"
    rm -rf "$t"
  fi
  echo "$out"
}
