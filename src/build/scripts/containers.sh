# shellcheck shell=bash
# Fresh Debian machines under systemd, and the servers that a house needs around them. Sourced by bin/check-setup.
# It changes into a scratch directory, in which each machine is a directory.
: "${package:?the Debian package}"

shop=tickets.example.test
provider=http://127.0.0.1:17500
base=${XDG_CACHE_HOME:-$HOME/.cache}/usher/debian-12
scratch=$(mktemp -d -p /var/tmp)
cd "$scratch" || exit

clean_up() {
  local file
  for file in *.pid; do power_off "${file%.pid}"; done
  jobs -p | xargs -r kill 2> /dev/null || true
  rm -rf "$scratch"
}
trap clean_up EXIT

say() { echo "check-setup: $1"; }

fail() {
  say "$1" >&2
  exit 1
}

# await COMMAND...: repeats it until it succeeds.
await() {
  local end=$((SECONDS + 180))
  until "$@" > awaited 2>&1; do
    [ $SECONDS -lt $end ] || fail "this does not succeed: $* $(cat awaited)"
    sleep 0.2
  done
}

# Passes requests on to the S3 server, and answers one in twenty with 504 instead.
start_unreliable_bucket() {
  cat > bucket.conf << 'CONF'
daemon off;
master_process off;
pid bucket-proxy;
events {}
http {
  access_log bucket.log;
  client_body_temp_path bodies;
  proxy_temp_path bodies;
  client_max_body_size 16m;
  split_clients $request_id $fails { 5% 1; * 0; }
  server {
    listen 127.0.0.1:19000;
    location / {
      if ($fails) { return 504; }
      proxy_set_header Host $http_host;
      proxy_pass http://127.0.0.1:19001;
    }
  }
}
CONF
  nginx -p "$scratch" -e bucket-errors.log -c bucket.conf &
}

start_servers() {
  local lib=package/usr/lib/usher
  dpkg-deb --extract "$package" package
  echo "127.0.0.1 $shop localhost" > hosts

  package/usr/bin/usher cert create-ca --dir pebble > /dev/null
  package/usr/bin/usher cert create-node pebble --dir pebble > /dev/null
  echo '{"pebble": {"listenAddress": "127.0.0.1:14000", "managementListenAddress": "127.0.0.1:15000", "httpPort": 80,
    "tlsPort": 443, "certificate": "pebble/pebble.crt", "privateKey": "pebble/pebble.key"}}' > pebble.json
  pebble-challtestsrv -defaultIPv6= -http01= -https01= -tlsalpn01= -dns01 127.0.0.1:18053 -management 127.0.0.1:18055 &> dns.log &
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver 127.0.0.1:18053 &> pebble.log &
  await curl -fsS --cacert pebble/ca.crt -o root.crt https://127.0.0.1:15000/roots/0

  (umask 077 && echo sk_test_of-the-setup-check > payment-key && echo whsec_of-the-setup-check > webhook-secret)
  echo "usher.sandbox { port = ${provider##*:}, data-dir = sandbox, secret-key-file = payment-key, webhook-ca = root.crt
    webhooks = [{ url = \"https://$shop/webhooks/stripe\", secret-file = webhook-secret }] }" > sandbox.conf
  $lib/runtime/bin/java -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts -jar $lib/usher.jar sandbox --config sandbox.conf &> sandbox.log &

  mkdir -p s3/tickets
  rclone serve s3 --addr 127.0.0.1:19001 --auth-key usher,secret s3 &> s3.log &
  start_unreliable_bucket
  /usr/bin/python3 -m aiosmtpd -n -l 127.0.0.1:12525 -c aiosmtpd.handlers.Mailbox mail &> mail.log &
  await curl -fsS "$provider/health"
}

# on MACHINE COMMAND...
on() {
  nsenter --target "$(cat "$1.pid")" --all --root --wd env -i HOME=/root PATH=/usr/sbin:/usr/bin "${@:2}" < /dev/null
}

has_booted() {
  pgrep --parent "$2" --exact systemd > "$1.pid" && on "$1" systemctl is-active multi-user.target
}

# boot MACHINE [OPTION OF SYSTEMD-NSPAWN]...: Debian 12 that knows the shop's name, and gets certificates from pebble.
boot() {
  if [ ! -d "$base" ]; then
    rm -rf "$base.new"
    debootstrap --variant=minbase --include=systemd-sysv,dbus,ca-certificates bookworm "$base.new" > debootstrap.log ||
      fail "debootstrap has failed: $(tail debootstrap.log)"
    mv "$base.new" "$base"
  fi
  cp -a "$base" "$1"
  cp hosts "$1/etc"
  cp pebble/ca.crt "$1/usr/local/share/ca-certificates/pebble.crt"
  mkdir "$1/etc/letsencrypt"
  echo 'server = https://127.0.0.1:14000/dir' > "$1/etc/letsencrypt/cli.ini"
  echo 'DPkg::Options { "--force-confold"; "--force-unsafe-io"; };' > "$1/etc/apt/apt.conf.d/90check"
  power_on "$@"
  on "$1" update-ca-certificates &> /dev/null
}

# power_on MACHINE [OPTION OF SYSTEMD-NSPAWN]...: the file /run/hardware-id has its name, and is not on its disk.
power_on() {
  echo "$1" > "$1.id"
  systemd-nspawn --directory "$1" --boot --register=no --keep-unit --console=passive --resolv-conf=copy-host \
    --bind-ro "$scratch/$1.id:/run/hardware-id" "${@:2}" &> "$1.log" &
  await has_booted "$1" $!
}

# Stops a machine as a power cut does. Its disk stays.
power_off() {
  local init
  init=$(cat "$1.pid" 2> /dev/null) || return 0
  kill -KILL "$init" 2> /dev/null || true
  await test ! -d "/proc/$init"
  rm "$1.pid"
}

# install_package MACHINE FILE. Its Java runtime then trusts pebble, as it does Let's Encrypt.
install_package() {
  cp "$2" "$1/root/usher.deb"
  cp root.crt payment-key "$1/root"
  on "$1" apt-get install --yes --no-install-recommends /root/usher.deb > output 2>&1 || fail "no installation: $(cat output)"
  on "$1" /usr/lib/usher/runtime/bin/keytool -importcert -cacerts -noprompt -storepass changeit -file /root/root.crt &> /dev/null
}

# Leaves the command's output in the file output.
set_up() {
  on "$1" AWS_ACCESS_KEY_ID=usher AWS_SECRET_ACCESS_KEY=secret usher setup --domain $shop --email admin@example.org \
    --zone Europe/Berlin --provider-url $provider --stripe-key-file /root/payment-key --smtp 127.0.0.1:12525 \
    --smtp-user none --mail-from tickets@example.org --backup http://127.0.0.1:19000/tickets --agree-tos > output 2>&1 ||
    { cat output >&2 && false; }
}
