#!/usr/bin/env bash
# Fetches all that the story needs from Debian's archive, since its network has no route out. Beside usher.deb in the
# working directory, it leaves the disk of a fresh machine in debian, and the packages that it can install in archive.
set -euo pipefail

programs='nginx, certbot, openssl, keepalived, postfix, sasl2-bin, libsasl2-modules'
base=${XDG_CACHE_HOME:-$HOME/.cache}/usher/debian-12

quietly() {
  "$@" > fetch.log 2>&1 || {
    echo "check-setup: $1 has failed: $(tail fetch.log)" >&2
    exit 1
  }
}

if [ ! -d "$base" ]; then
  mkdir -p "${base%/*}"
  quietly debootstrap --variant=minbase --include=systemd-sysv,dbus,ca-certificates bookworm "$base.$$"
  # Another run may have been faster.
  mv -T "$base.$$" "$base" 2> /dev/null || rm -rf "$base.$$"
fi

cp -a "$base" debian
cp --remove-destination /etc/resolv.conf debian/etc
quietly chroot debian apt-get clean
quietly chroot debian apt-get update --error-on=any
quietly chroot debian apt-get satisfy --yes --download-only --no-install-recommends \
  "$(dpkg-deb --field usher.deb Depends), $programs"
mkdir archive
mv debian/var/cache/apt/archives/*.deb archive
(cd archive && dpkg-scanpackages . > Packages 2> /dev/null)

echo 'deb [trusted=yes] file:/srv/archive ./' > debian/etc/apt/sources.list
cat > debian/etc/apt/apt.conf.d/90check << 'CONF'
APT::Get::Assume-Yes "true";
DPkg::Options { "--force-confold"; "--force-unsafe-io"; };
CONF
rm -r debian/var/lib/apt/lists/* debian/var/cache/apt/*.bin
