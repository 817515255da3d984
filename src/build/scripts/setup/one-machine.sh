# shellcheck shell=bash
# A house with one machine. It is set up, lost in mid-sale, and rebuilt from the recovery sheet. Neither an older state
# of its disk nor the old machine itself may sell. Then come the recipes of second-machine.md. At the end, the machine
# clone at 10.0.0.1 is the shop.
: "${shop:?}"

sellers=3
seats_each=60

# Notes each seat before it books it, and each confirmation. Ends when the machine does.
sell() {
  local number answer
  for number in $(seq $seats_each); do
    echo "stalls-$1-$number" >> tried
    answer=$(book hamlet "stalls-$1-$number" "first-stalls-$1-$number")
    [[ $answer == *STATE_CONFIRMED* ]] || return 0
    echo "$answer" >> confirmed
  done
}

has_sold() { [ "$(wc -l < confirmed)" -ge "$1" ]; }

# Sets answer. Fails for a payment that was being confirmed, until the opened cluster has finished it.
scan() {
  answer=$(call gate.v1.GateService/ScanTicket '{"parent": "events/hamlet", "scan": {"scanId": "'$RANDOM$RANDOM'", "code": "'"$1"'"}}')
  echo "$answer"
  [[ $answer != *TICKET_UNPAID* ]]
}

has_answer() { answer=$(book hamlet "$1" "$2") && [[ $answer == *STATE_CONFIRMED* || $answer == *CLOSED_AFTER_RESTORE* ]]; }

# require_closed MACHINE CODE: boots the machine while a buyer keeps trying there, and expects the doctor's code.
require_closed() {
  power_on "$1"
  direct=$(cat "$1.address") await has_answer "stalls-2-$seats_each" "$2"
  [[ $answer == *CLOSED_AFTER_RESTORE* ]] || fail "old data has sold a seat: $answer"
  log_in "$1" > /dev/null
  await doctor_says "$1" "$2"
}

# require_sale SEAT
require_sale() {
  await has_answer "$1" "sale-$1"
  [[ $answer == *STATE_CONFIRMED* ]] || fail "the shop is closed: $answer"
}

# open_house MACHINE ADDRESS
open_house() {
  new_machine "$1" "$2"
  point_shop_at "$2"
  set_up "$1" || fail "no set-up: $(cat output)"
  cp "$1/etc/usher/secrets/operator-password" password
  cp "$1/etc/usher/secrets/sheet.txt" sheet.txt
  token=$(log_in "$1")
  await doctor_says "$1" ADDRESS_OK CERTIFICATE_OK WEBHOOK_OK MAIL_OK BACKUP_OK NODES_NO_MACHINE_ID
  await has_mailed "Usher can send mail for $shop"
}

run_setup_again() {
  local process
  process=$(on first systemctl show usher --property MainPID)
  must first usher setup
  [ "$(on first systemctl show usher --property MainPID)" = "$process" ] || fail "the second run has restarted the node"
}

lose_machine_in_mid_sale() {
  local row selling=()
  put_on_sale first hamlet Hamlet $sellers $seats_each '+1 hour'
  on first systemctl stop usher
  echo 'usher.node.machine-id-file = "/run/hardware-id"' >> first/etc/usher/node.conf
  # All buyers of the story share one account.
  echo 'usher.limits.payments-per-account = { per-minute = 60000, burst = 1000 }' >> first/etc/usher/node.conf
  cp -a first/var/lib/usher/data before-the-sale
  on first systemctl start usher
  await doctor_says first BACKUP_OK
  touch confirmed
  for row in $(seq $sellers); do
    sell "$row" &
    selling+=($!)
  done
  await has_sold 40
  lost_at=$(date -u +%T.%3N)
  power_off first
  wait "${selling[@]}"
}

set_disk_back() {
  mv first/var/lib/usher/data at-the-loss
  cp -a before-the-sale first/var/lib/usher/data
  require_closed first SALES_BEHIND
  await has_mailed "needs attention: .*Sales"
  power_off first
}

rebuild_from_sheet() {
  new_machine second 10.0.0.12
  point_shop_at 10.0.0.12
  if set_up second; then fail "a new house has taken the copy's target"; fi
  require_output 'usher setup --restore' "the refusal does not say what to do"
  cp sheet.txt second/root
  must second usher setup --restore sheet.txt --agree-tos
  token=$(log_in second)
  [[ $(book hamlet "stalls-1-$seats_each" closed) == *CLOSED_AFTER_RESTORE* ]] ||
    fail "the rebuilt machine sells before it is opened"
  on second usher cluster open --yes -o json > opened
}

check_sales_of_lost_machine() {
  local key code seat sold paid receipts
  key=$(create_key ROLE_GATE)
  for code in $(jq -r '.tickets[].code' confirmed); do
    token=$key await scan "$code"
    [[ $answer == *OUTCOME_ADMITTED* ]] || fail "a confirmed ticket is refused: $answer"
  done
  for seat in $(jq -r '.seats[] | sub(".*/"; "")' confirmed); do
    answer=$(book hamlet "$seat" "rival-$seat")
    [[ $answer == *SEAT_UNAVAILABLE* ]] || fail "$seat was not refused to a second buyer: $answer"
  done
  # Buyers who got no answer try again.
  while read -r seat; do book hamlet "$seat" "first-$seat"; done < tried | { grep '^{' || true; } > repeated
  await on second usher reconcile
  sold=$(jq -r 'select(.state == "STATE_CONFIRMED") | .name' repeated | sort -u | wc -l)
  paid=$(count_payments hamlet)
  [ "$paid" = "$sold" ] || fail "$sold bookings have $paid payments"
  await doctor_says second BACKUP_OK

  receipts=$(jq -r 'select(.state == "STATE_CONFIRMED") | "\(.receipts[0].number) \(.name)"' confirmed repeated | sort -u)
  [ -z "$(cut -d' ' -f1 <<< "$receipts" | uniq -d)" ] || fail "two bookings have one receipt number: $receipts"
  say "Of $(wc -l < tried) purchases, $(wc -l < confirmed) were confirmed before the loss at $lost_at UTC."
  say "The copy ended at $(jq -r .backupTime opened), with $(jq '.lostPaymentCount // 0' opened) lost payments."
}

bring_old_machine_back() {
  power_off second
  rm -r first/var/lib/usher/data
  mv at-the-loss first/var/lib/usher/data
  require_closed first SALES_REPLACED
  # The command must find the copy without being told its history.
  must first usher backup fetch latest.usnap --sheet /etc/usher/secrets/sheet.txt
  power_off first
}

try_update_on_clone() {
  cp -a second clone
  echo 10.0.0.1 > clone.address
  release_update
  copy_package clone
  require_closed clone SALES_OTHER_MACHINE
  await has_mailed "A node has started closed"
  recipe clone second-machine "Try an update"
  require_output Hamlet "the clone has no events"
  doctor_says clone SALES_OTHER_MACHINE > /dev/null || fail "the update has opened the clone"
  power_off clone
}

drill() {
  new_machine third 10.0.0.13
  cp sheet.txt third/root
  recipe third second-machine Drill
  require_output "HTTPS was not set up" "the drill has got the shop's certificate"
  require_output Hamlet "the drill has no events"
  power_off third
}

move() {
  power_on second
  await doctor_says second BACKUP_OK
  require_sale "stalls-1-$seats_each"
  recipe second second-machine Move 1
  power_off second
  power_on third
  await doctor_says third SALES_CLOSED
  require_refusal "The copy has changes" third usher cluster open --yes
  on third systemctl stop usher
  rm -r third/var/lib/usher/data
  point_shop_at 10.0.0.13
  recipe third second-machine Move 2
  require_output "Lost payments: 0" "the move has lost a sale"
  require_sale "stalls-3-$seats_each"
  [[ $(book hamlet "stalls-1-$seats_each" rival) == *SEAT_UNAVAILABLE* ]] || fail "the last seat before the move is free again"
  await doctor_says third BACKUP_OK
  power_off third
}

open_clone() {
  local count
  power_on clone
  point_shop_at 10.0.0.1
  await on clone usher cluster open --dry-run --force
  count=$(grep -oP 'opening drops: \K\d+' awaited)
  must clone usher cluster open --yes --force --drop-changes "$count"
  on clone systemctl restart usher
  require_sale "stalls-2-$seats_each"
  await doctor_says clone BACKUP_OK
}

play_one_machine() {
  local token_of_first writes
  say "a new machine"
  open_house first 10.0.0.11
  token_of_first=$token
  say "a second run"
  run_setup_again
  say "the machine is lost in mid-sale"
  lose_machine_in_mid_sale
  say "its disk is set back"
  set_disk_back
  say "another machine is rebuilt from the sheet"
  rebuild_from_sheet
  say "every ticket admits, and nothing is sold or paid twice"
  check_sales_of_lost_machine
  say "the old machine comes back"
  token=$token_of_first bring_old_machine_back

  writes=$(count_bucket_writes)
  say "an update is tried on a clone"
  try_update_on_clone
  say "a drill"
  drill
  [ "$(count_bucket_writes)" = "$writes" ] || fail "a closed machine has written to the bucket"

  say "the shop has stayed open, and moves"
  move
  say "an opening makes the clone the shop"
  open_clone
  grep -q ' 504 ' bucket.log || fail "the bucket has never failed"
  rm -r first second third
}
