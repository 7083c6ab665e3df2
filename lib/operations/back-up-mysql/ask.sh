#!/bin/bash
# Runs a query on the member to back up. The dump starts later, so it contains at least the reported transactions.
: "${question?a SELECT of one value}"
. lib/operations/back-up-mysql/member.sh

member=$(member_to_copy) || exit 1
sql "$member" <<< "$question"
