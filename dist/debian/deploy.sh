#!/bin/bash
# Takes three empty hosts to a service that leads over mutual TLS, with exactly the steps that "matriarch init" prints. Each host is a
# Debian system with systemd, sshd, sudo and Java, in its own network namespace. Then reboots one host, replaces another, and renews the
# certificates. Runs once with the tarball and once with the Debian package. Requires root.
#
#   apt-get install --no-install-recommends mmdebstrap systemd-container iproute2 openssh-client
#   mvn package -DskipTests -pl dist/debian -am
#   dist/debian/deploy.sh [ROOT.tar [tarball|package]]
#
# shellcheck disable=SC2016 # "check" evaluates its argument
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
# shellcheck source=dist/debian/hosts.sh
. "$here/hosts.sh"
base=${1:-$work/root.tar}

if [ "${3:-}" != isolated ]; then
    [ -n "${1:-}" ] || build_root "$base"
    for kind in ${2:-tarball package}; do unshare --net --mount "$0" "$(realpath "$base")" "$kind" isolated; done
    exit
fi
kind=$2
deb=$(echo "$here"/target/matriarch_*.deb)

create_network
mkdir "$work/software"
if [ "$kind" = tarball ]; then
    tar -xzf "$here"/../target/matriarch-*.tar.gz --strip-components=1 -C "$work/software"
    PATH=$work/software/bin:$PATH
    scripts=/opt/matriarch/bin
else
    dpkg-deb -x "$deb" "$work/software"
    PATH=$work/software/usr/share/matriarch/bin:$PATH
    scripts=/usr/share/zookeeper/bin
fi
for n in 1 2 3; do create $n; done

started=$SECONDS
check "init prints four more commands" \
    'matriarch init zk1.example.com zk2.example.com zk3.example.com | grep "^  matriarch " > steps && [ "$(wc -l < steps)" = 4 ]'
check "they end with a service that leads" 'sed "s#FILE#$deb#" steps > script && sh -ex script > result && grep -x leading result'
echo "        $kind: five commands took $((SECONDS - started)) s"
check "the ensemble is healthy" 'matriarch ensemble status && matriarch ensemble verify && matriarch certs status'
check "the server has its own user" '[ "$(on 1 "stat -c %U /proc/\$(systemctl show -P MainPID matriarch)")" = matriarch ]'
check "only that user reads its key" '[ "$(on 1 sudo stat -c %U:%a /etc/zookeeper/matriarch/server.pem)" = matriarch:600 ]'
check "zkServer.sh reports the status" "on 1 sudo $scripts/zkServer.sh status | grep Mode:"
check "the backup works from another host" 'matriarch backup --context ensemble/backup --to copy'
check "a rolling restart works" "matriarch ensemble rolling-restart --restart-command 'ssh {host} sudo systemctl restart matriarch'"
halt 1
boot 1
check "a server starts at boot" 'within 90 "matriarch ensemble status"'

halt 2
create 4
if [ "$kind" = package ]; then
    cp "$deb" "$work/zk4/matriarch.deb"
    check "the package alone starts a standalone server" 'on 4 sudo dpkg -i /matriarch.deb && on 4 matriarch shell --wait 60s create /used'
    check "a host with data is refused" '! matriarch member replace zk2.example.com zk4.example.com && on 4 matriarch shell delete /used'
fi
check "a dead host is replaced" 'matriarch member replace zk2.example.com zk4.example.com && matriarch ensemble status'
check "the certificates are renewed" 'matriarch certs renew && matriarch certs status'
boot 2
check "the old server is stopped when its host returns" 'matriarch member remove 2 && ! on 2 systemctl is-active matriarch'
check "the service still leads" 'tail -n 1 script | sh | grep -x leading'
