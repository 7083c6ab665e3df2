#!/bin/bash
# Runs in the MySQL container. Creates the socket folder, and initializes a database if `folder` has none.
# shellcheck disable=SC2154
trap 'exit 0' TERM # the first process of a container would ignore it, and then start MySQL
if [ ! -d $folder/data ]; then
  # what a start that was cut off left behind holds nothing yet
  rm -rf $folder/new
  mkdir -p $folder/new
  chown mysql: $folder $folder/new
  mysqld --no-defaults --initialize-insecure --user=mysql --datadir=$folder/new
  mv $folder/new $folder/data
fi
mkdir -p /run/mysqld
chown mysql: /run/mysqld
