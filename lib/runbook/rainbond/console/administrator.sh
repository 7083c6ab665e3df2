#!/bin/bash
# The first account of Rainbond's console. Whoever registers first becomes its administrator, and registration stays open afterwards.

# shellcheck disable=SC2209
: "${administrator?its user name}"

. lib/runbook/rainbond/console/console-api.sh
. lib/runbook/rainbond/console/console-sql.sh

# `created`: Slipway's account is set up. `existing`: the console had other accounts. From then on the accounts belong to the console's users.
accounts_state() { kubectl -n rbd-system get configmap slipway-rainbond-accounts --ignore-not-found -o 'jsonpath={.data.state}'; }
record_accounts() { kubectl -n rbd-system create configmap slipway-rainbond-accounts --from-literal=state="$1" --dry-run=client -o yaml | kubectl apply -f - > /dev/null; }

accounts_settled() {
  local state has_accounts
  state=$(accounts_state) || return 2
  [ -n "$state" ] || { echo "The Rainbond console administrator is not set up"; return 1; }
  has_accounts=$(console_setting is_user_register value) || return 2
  [ "$has_accounts" = true ] || { echo "The Rainbond console has no accounts"; return 1; }
}

report_accounts() {
  local state open
  state=$(accounts_state)
  open=$(console_setting is_regist enable)
  if [ "$state" = created ]; then echo "Slipway created the administrator $administrator"; else echo "The Rainbond console already had accounts. Slipway didn't change them"; fi
  if [ "$open" = false ]; then echo 'Registration is closed'; else echo "Warning: registration is open. An administrator can close it in the Rainbond console settings"; fi
}

# The console registers in several transactions, and calls the region in between. After an error the account exists without an enterprise, and
# can't be registered again. Only called for an account that has accepted Slipway's password.
finish_registration() {
  local unfinished="nick_name = '$administrator' AND COALESCE(enterprise_id, '') = ''"
  echo 'Completing an interrupted registration'
  console_sql "DELETE FROM user_info WHERE $unfinished AND NOT EXISTS (SELECT 1 FROM tenant_enterprise)" &&
    console_sql "UPDATE user_info SET sys_admin = 1, enterprise_id = (SELECT e.enterprise_id FROM tenant_enterprise e ORDER BY e.ID LIMIT 1) WHERE $unfinished"
}

# One attempt; safe to repeat after an interruption at any point.
set_up_accounts() { # PASSWORD-FILE
  local has_accounts password refused details
  has_accounts=$(console_setting is_user_register value) || return 1
  if [ "$has_accounts" = false ]; then
    password=$(sed 's/["\\]/\\&/g' "$1")
    token='' console POST users/register \
      "{\"user_name\":\"$administrator\",\"email\":\"$administrator@rainbond.invalid\",\"password\":\"$password\",\"password_repeat\":\"$password\",\"enter_name\":\"Rainbond\"}" > /dev/null || return 1
  fi
  console_login "$administrator" "$1" || {
    refused=$?
    [ "$refused" = 1 ] && [ "$has_accounts" = true ] || return 1
    record_accounts existing
    return
  }
  if [ "$has_accounts" = true ]; then
    details=$(console_sql "SELECT 'row', COUNT(*) FROM user_info WHERE nick_name = '$administrator' AND COALESCE(enterprise_id, '') = ''") || return 1
    [ "$details" = 0 ] || { finish_registration && console_login "$administrator" "$1"; } || return 1
    # does nothing if the team has the region; refused if users have deleted the team since
    console POST teams/default/region '{"region_name":"rainbond"}' > /dev/null || [ $? = 1 ] || return 1
  fi
  console PUT enterprise/registerstatus '{"is_regist":false}' > /dev/null || return 1
  [ "$(console_setting is_regist enable)" = false ] || { echo 'Registration is still open'; return 1; }
  record_accounts created
}
