# shellcheck shell=bash
# Calls to the shop from outside, and buyers who keep buying.
: "${shop:?}"

# The session or key with which calls are made.
token=

# call METHOD JSON: prints the response, or nothing if there is none. It goes to the address in the variable direct, or
# else to where the shop's name leads.
call() {
  local address
  read -r address _ < hosts
  curl -s --connect-timeout 2 --max-time "${patience:-20}" --resolve "$shop:443:${direct:-$address}" --cacert root.crt \
    -H "authorization: Bearer $token" --json "$2" "https://$shop/usher.$1" | tr -d '\n' || true
  echo
}

# book EVENT SEAT REQUEST_ID
book() {
  call booking.v1.BookingService/CreateBooking '{"parent": "events/'"$1"'", "requestId": "'"$3"'",
    "booking": {"seats": ["events/'"$1/seats/$2"'"]}, "providerPaymentMethod": "pm_card_visa"}'
}

# create_key ROLE: prints a new API key.
create_key() {
  call apikey.v1.ApiKeyService/CreateApiKey '{"apiKey": {"displayName": "Check", "roles": ["'"$1"'"]}}' |
    jq -r '.. | .secret? // empty'
}

buyers=(1 2)
buying=()

# keep_buying EVENT BUYER: buys a seat each second, and repeats a request until it is confirmed. The file purchases gets
# the step in which each purchase began, the buyer, the milliseconds that it took, the seat and the booking.
keep_buying() {
  local number=$2 patience=10 seat step start answer
  while step=$(cat step) && [ "$step" != end ]; do
    seat=stalls-$((number / 100 + 1))-$((number % 100 + 1))
    start=${EPOCHREALTIME/[.,]/}
    until answer=$(book "$1" $seat "buyer-$seat") && [[ $answer == *STATE_CONFIRMED* ]]; do
      echo "$seat $answer" > "buyer-$2.answer"
      sleep 0.5
    done
    printf '%s\t%s\t%s\t%s\t%s\n' "$step" "$2" $(((${EPOCHREALTIME/[.,]/} - start) / 1000)) $seat "$answer" >> purchases
    number=$((number + ${#buyers[@]}))
    sleep 1
  done
}

set_step() {
  echo "$1" > step.new
  mv step.new step
}

# start_buying EVENT
start_buying() {
  local buyer
  set_step between
  touch purchases
  for buyer in "${buyers[@]}"; do
    keep_buying "$1" "$buyer" &
    buying+=($!)
  done
  await_sales
}

# has_bought BUYER LINE: whether the buyer has a purchase after that line of the file purchases.
has_bought() {
  awk -F '\t' -v buyer="$1" -v line="$2" 'NR > line && $2 == buyer { found = 1 } END { exit !found }' purchases ||
    { cat "buyer-$1.answer" && false; }
}

await_sales() {
  local buyer line
  line=$(wc -l < purchases)
  for buyer in "${buyers[@]}"; do await has_bought "$buyer" "$line"; done
}

# step NAME COMMAND...: runs the command, and waits until every buyer is served again.
step() {
  say "$1"
  set_step "$1"
  "${@:2}"
  await_sales
  set_step between
}

stop_buying() {
  local process
  set_step end
  for process in "${buying[@]}"; do await test ! -d "/proc/$process"; done
}

print_waits() {
  echo 'longest wait  purchases  step'
  awk -F '\t' '
    $1 == "between" { next }
    !($1 in count) { order[++steps] = $1 }
    { count[$1]++; if ($3 > longest[$1]) longest[$1] = $3 }
    END { for (i = 1; i <= steps; i++) printf "%10.1f s %10d  %s\n", longest[order[i]] / 1000, count[order[i]], order[i] }
  ' purchases
}
