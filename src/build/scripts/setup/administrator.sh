# shellcheck shell=bash
# What the house's administrator does on a machine. A command leaves what it has printed in the file output.
: "${shop:?}" "${manual:?}" "${outside:?}" "${provider:?}" "${relay:?}"

# must MACHINE COMMAND...
must() { on "$@" > output 2>&1 || fail "this has failed on $*: $(cat output)"; }

# require_output PATTERN PROBLEM
require_output() { grep -Eq -- "$1" output || fail "$2: $(cat output)"; }

# require_refusal PATTERN MACHINE COMMAND...: the command fails, and names its cause.
require_refusal() {
  if on "${@:2}" > output 2>&1; then fail "this has succeeded on ${*:2}: $(cat output)"; fi
  require_output "$1" "the refusal of \"${*:3}\" does not say \"$1\""
}

# commands_of PAGE HEADING [NUMBER]: prints that block of commands from the manual, by default the heading's first.
commands_of() {
  awk -v RS= -v heading="## $2" -v number="${3:-1}" '
    /^## / { inside = $0 == heading }
    inside && /^    / && ++seen == number { print; found = 1 }
    END { if (!found) print "echo The manual lacks this recipe.; false" }' "$manual/$1.md"
}

# recipe MACHINE PAGE HEADING [NUMBER]
recipe() { must "$1" sh -ec "$(commands_of "${@:2}")"; }

# copy_package MACHINE [FILE]: puts a package into root's directory, by default the newest.
copy_package() {
  ln -f "${2:-usher.deb}" "$1/root/usher_1.deb"
}

# Replaces usher.deb with a later release of the same program, and keeps it as previous.deb.
release_update() {
  dpkg-deb --raw-extract usher.deb update
  sed -i '/^Version:/s/$/+1/' update/DEBIAN/control
  sed -i 's/ /+1 /' update/usr/lib/usher/release.txt
  mv usher.deb previous.deb
  dpkg-deb -Znone --build update usher.deb > /dev/null
  rm -r update
}

# install_package MACHINE [FILE]
install_package() {
  copy_package "$@"
  must "$1" apt-get install ./usher_1.deb
}

# new_machine MACHINE ADDRESS [FILE]: a fresh machine with the package installed.
new_machine() {
  boot "$1" "$2"
  install_package "$1" "${@:3}"
}

set_up() {
  cp payment-key smtp-password "$1/root"
  on "$1" AWS_ACCESS_KEY_ID=usher AWS_SECRET_ACCESS_KEY=secret usher setup --domain "$shop" --email admin@example.org \
    --zone Europe/Berlin --provider-url "$provider" --stripe-key-file payment-key --smtp "$relay" --smtp-user usher \
    --smtp-password-file smtp-password --mail-from tickets@example.org --backup "http://$outside:19000/tickets" \
    --agree-tos > output 2>&1
}

# Logs in on the machine with the file password, and prints the session's token.
log_in() {
  cp password "$1/root"
  on "$1" usher login --email admin@example.org --password-file password --print-token
}

# doctor_says MACHINE CODE...: prints the findings.
doctor_says() {
  local code
  { on "$1" usher doctor -o json || true; } | tee findings
  for code in "${@:2}"; do grep -q "\"$code\"" findings || return; done
}

# put_on_sale MACHINE EVENT NAME ROWS SEATS START: its seats are stalls-ROW-NUMBER.
put_on_sale() {
  local row
  {
    echo 'Section;Row;Seat'
    for row in $(seq "$4"); do seq -f "Stalls;$row;%g" "$5"; done
  } > "$1/root/$2-hall.csv"
  must "$1" usher venue import "$2-hall.csv"
  must "$1" usher event create "$2" --venue "$2-hall" --name "$3" --start "$(date -d "$6" -Iseconds)" --price 12 --publish
}
