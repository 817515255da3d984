# shellcheck shell=bash
# The servers that a house needs around it: DNS, a certificate authority, the payment sandbox, a bucket and a relay.
: "${shop:?}" "${outside:?}"

provider=http://$outside:17500
relay=smtp.example.test
mailbox=relay/var/mail/all

# add_record NAME ADDRESS
add_record() {
  curl -fsS --json '{"host": "'"$1"'."}' http://127.0.0.1:18055/clear-a
  curl -fsS --json '{"host": "'"$1"'.", "addresses": ["'"$2"'"]}' http://127.0.0.1:18055/add-a
}

# Changes the shop's DNS record. The sandbox and the buyers read it from the file hosts.
point_shop_at() {
  add_record "$shop" "$1"
  printf '%s %s\n127.0.0.1 localhost\n' "$1" "$shop" > hosts.new
  mv hosts.new hosts
}

# Pebble stands for Let's Encrypt. The authority in the directory authority signs the certificates of pebble and relay.
start_authority() {
  package/usr/bin/usher cert create-ca --dir authority > /dev/null
  package/usr/bin/usher cert create-node servers "$outside" $relay --dir authority > /dev/null
  echo '{"pebble": {"listenAddress": ":14000", "managementListenAddress": "127.0.0.1:15000", "httpPort": 80,
    "tlsPort": 443, "certificate": "authority/servers.crt", "privateKey": "authority/servers.key"}}' > pebble.json
  pebble-challtestsrv -defaultIPv4= -defaultIPv6= -http01= -https01= -tlsalpn01= -dns01 "$outside:53" \
    -management 127.0.0.1:18055 &> dns.log &
  PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver "$outside:53" &> pebble.log &
  await curl -fsS --cacert authority/ca.crt -o root.crt "https://127.0.0.1:15000/roots/0"
  await point_shop_at 127.0.0.1

  cp authority/ca.crt debian/usr/local/share/ca-certificates/authority.crt
  mkdir debian/etc/letsencrypt
  echo "server = https://$outside:14000/dir" > debian/etc/letsencrypt/cli.ini
  # Java prefers this file to the package's own list of authorities, and an upgrade leaves it alone.
  local file store=debian/usr/lib/usher/runtime/lib/security/jssecacerts
  mkdir -p "${store%/*}"
  for file in root.crt authority/ca.crt; do
    package/usr/lib/usher/runtime/bin/keytool -importcert -noprompt -storetype jks -keystore $store -storepass changeit \
      -alias $file -file $file &> /dev/null
  done
}

start_sandbox() {
  local lib=package/usr/lib/usher
  (umask 077 && echo sk_test_of-the-setup-check > payment-key && echo whsec_of-the-setup-check > webhook-secret)
  echo "usher.sandbox { host = \"$outside\", port = ${provider##*:}, data-dir = sandbox, secret-key-file = payment-key
    webhook-ca = root.crt
    webhooks = [{ url = \"https://$shop/webhooks/stripe\", secret-file = webhook-secret }] }" > sandbox.conf
  $lib/runtime/bin/java -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts -Dsun.net.inetaddr.ttl=0 \
    -jar $lib/usher.jar sandbox --config sandbox.conf &> sandbox.log &
}

# An S3 server behind a proxy that answers one request in twenty with 504.
start_unreliable_bucket() {
  mkdir -p s3/tickets
  rclone serve s3 --addr 127.0.0.1:19001 --auth-key usher,secret s3 &> s3.log &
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
    listen 19000;
    location / {
      if ($fails) { return 504; }
      proxy_set_header Host $http_host;
      proxy_pass http://127.0.0.1:19001;
    }
  }
}
CONF
  nginx -p "$PWD" -e bucket-errors.log -c bucket.conf &
}

# Postfix demands TLS and a login, and like Google's relay refuses an address literal as greeting. It delivers all mail
# into one directory.
start_relay() {
  boot relay 10.0.0.253
  add_record $relay 10.0.0.253
  (umask 077 && echo of-the-setup-check > smtp-password)
  cp authority/servers.{crt,key} smtp-password relay/root
  cat > relay/root/install << 'SCRIPT'
echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections
apt-get install --no-install-recommends postfix sasl2-bin libsasl2-modules
cat > /etc/postfix/main.cf << 'CONF'
compatibility_level = 3.6
myhostname = smtp.example.test
mydestination =
alias_maps =
inet_protocols = ipv4
smtpd_peername_lookup = no
smtpd_tls_security_level = encrypt
smtpd_tls_chain_files = /root/servers.key, /root/servers.crt
smtpd_sasl_auth_enable = yes
smtpd_sasl_local_domain = $myhostname
cyrus_sasl_config_path = /etc/postfix/sasl
smtpd_relay_restrictions = permit_sasl_authenticated, reject
smtpd_helo_required = yes
smtpd_helo_restrictions = check_helo_access regexp:{ { /^\[/ 421 4.7.0 Greet with a host name } }
virtual_mailbox_domains = example.org
virtual_mailbox_base = /var/mail
virtual_mailbox_maps = static:all/
virtual_minimum_uid = 8
virtual_uid_maps = static:8
virtual_gid_maps = static:8
CONF
printf 'pwcheck_method: auxprop\nmech_list: PLAIN LOGIN\n' > /etc/postfix/sasl/smtpd.conf
saslpasswd2 -c -p -u smtp.example.test usher < smtp-password
adduser postfix sasl
postconf -M 'submission/inet=submission inet n - n - - smtpd'
systemctl restart postfix@-
SCRIPT
  on relay sh -e install > output 2>&1 || fail "no relay: $(cat output)"
}

start_servers() {
  dpkg-deb --extract usher.deb package
  start_authority
  start_sandbox
  start_unreliable_bucket
  start_relay
  await curl -fsS "$provider/health"
}

has_mailed() { grep -rq "$1" $mailbox; }

count_bucket_writes() { grep -cE '"(PUT|DELETE) ' bucket.log; }

# count_payments EVENT
count_payments() {
  curl -s -H "authorization: Bearer $(cat payment-key)" "$provider/usher/summary?event=events/$1" | jq .captured.count
}
