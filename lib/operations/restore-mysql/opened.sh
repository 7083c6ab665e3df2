#!/bin/bash
# `opened` prints the decrypted backup, which is compressed SQL.
: "${sealed?the backup, as the console keeps it}"
: "${password?the file with what opens it}"

opened() { openssl enc -d -aes-256-ctr -md sha256 -pass "file:$password" -in "$sealed" 2> /dev/null; }
