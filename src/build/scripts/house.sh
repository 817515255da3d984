# shellcheck shell=bash
# Checks what a house needs from an installed Usher. Sourced by bin/check-package; writes into the working directory.
: "${usher:?the command to check}"

fail() {
  echo "check-package: $1" >&2
  exit 1
}

run() {
  echo "check-package: usher $*"
  "$usher" "$@" > output 2>&1 || { cat output >&2 && fail "usher $1 failed"; }
}

booking_in_output() { grep -o 'events/reading/bookings/[0-9a-z]*' output | head -n 1; }

# write_single_node_conf FROM TO: leaves only node-1 in the list of nodes.
write_single_node_conf() {
  mkdir "$2"
  cp "$1/sandbox.conf" "$2"
  sed '/id = node-[23],/d' "$1/node-1.conf" > "$2/node-1.conf"
}

# check_staff_pages NODE
check_staff_pages() {
  local site=http://$1 page files assets type
  for page in office:office/events-page.js counter:counter/events-page.js gate:gate/gate-page.js; do
    curl -fsS -o page.html "$site/${page%:*}" || fail "$1 does not serve /${page%:*}"
    assets=$(sed -n 's:.*src="\(/assets/[0-9a-f]*\)/staff/main.js".*:\1:p' page.html)
    [ -n "$assets" ] || fail "/${page%:*} is not a page for staff"
    mapfile -t files < <(grep -o "$assets/[^\"]*" page.html | sed "s|^|$site|")
    curl -fsS --fail-early "${files[@]}" "$site$assets/"{"${page#*:}",vendor/preact.js} > /dev/null ||
      fail "$1 does not serve all files of /${page%:*}"
  done
  type=$(curl -fsS -o reader.wasm -w '%{content_type}' "$site$assets/vendor/zxing/zxing_reader.wasm")
  [ "$type" = application/wasm ] || fail "$1 serves the camera's reader as $type"
  cmp -s reader.wasm "${project:?}/src/main/resources/web/vendor/zxing/zxing_reader.wasm" ||
    fail "the camera's reader is damaged"
}

# check_house DATA: sells a ticket on the running nodes of USHER_NODES, whose files are in DATA.
check_house() {
  local node
  run login --email operator@usher.local --password-file "$1/secrets/operator-password"
  printf 'Section;Row;Seat\nStalls;A;1\nStalls;A;2\n' > studio.csv
  run venue import studio.csv
  run event create reading --venue studio --name Reading --start "$(date -d '+30 days' +%F) 20:00" --price 12 --publish
  run book reading --best 1 --test-card ok -o json

  rm -f tickets.pdf sales.xlsx
  run tickets "$(booking_in_output)" --pdf tickets.pdf
  grep -qa '^%PDF' tickets.pdf || fail "the tickets are not a PDF"
  run report sales --by event --xlsx sales.xlsx
  unzip -p sales.xlsx 'xl/*.xml' > sales.xml || fail "the sales report is not a workbook"
  grep -q Reading sales.xml || fail "the sales report lacks the event"

  for node in ${USHER_NODES//,/ }; do check_staff_pages "$node"; done
  # shellcheck disable=SC2016 # The inner shell expands it.
  timeout 60 sh -c 'until grep -qsr application/pdf "$0"; do sleep 1; done' "$1/mail" ||
    fail "no mail with the tickets was written"
}
