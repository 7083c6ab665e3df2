#!/bin/bash
# Runs in the MySQL container. Creates the socket folder, and initializes a database if `folder` has none.
# shellcheck disable=SC2154
trap 'exit 0' TERM # as PID 1, bash would ignore SIGTERM and still start MySQL
if [ ! -d $folder/data ]; then
  # An interrupted initialization contains no user data.
  rm -rf $folder/new
  mkdir -p $folder/new
  chown mysql: $folder $folder/new
  mysqld --no-defaults --initialize-insecure --user=mysql --datadir=$folder/new
  mv $folder/new $folder/data
fi
mkdir -p /run/mysqld
chown mysql: /run/mysqld
