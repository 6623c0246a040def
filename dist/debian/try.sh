#!/bin/bash
# Boots a Debian system with systemd and installs the package over zookeeperd and its data. Then purges the old package, upgrades,
# breaks the configuration, and removes the package. Repeats on a fresh system that has only a Java runtime. Takes about 10 minutes
# and requires root.
#
#   apt-get install --no-install-recommends mmdebstrap systemd-container
#   mvn package -DskipTests -Dmatriarch.quick -pl dist/debian -am
#   dist/debian/try.sh [ROOT.tar]
#
# ROOT.tar is a Debian root file system with systemd-sysv, dbus, zookeeperd and a Java runtime. By default it is built. The booted
# system has no network.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
[ "$(id -u)" = 0 ] || { echo "run this as root: it boots another system" >&2; exit 2; }
set -- "${1:-}" "$here"/target/matriarch_*.deb
[ $# = 2 ] && [ -f "$2" ] || { echo "not exactly one package in dist/debian/target: build it first, as above" >&2; exit 2; }
deb=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

base=$1
if [ -z "$base" ]; then
    base=$work/root.tar
    mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --include=systemd-sysv,dbus,zookeeperd,openjdk-17-jre-headless bookworm "$base"
fi

# boot NAME < SCRIPT: unpacks and boots a root file system, runs the script in it, prints the results and requires all checks to
# pass.
boot() {
    local root=$work/$1
    mkdir "$root"
    tar -xf "$base" -C "$root"
    cp "$deb" "$root/matriarch.deb"
    # The same package with a higher version.
    dpkg-deb -R "$deb" "$work/later"
    sed -i 's/^Version: .*/Version: 999/' "$work/later/DEBIAN/control"
    dpkg-deb --root-owner-group -Znone -b "$work/later" "$root/later.deb" > /dev/null
    rm -r "$work/later"
    cat - > "$root/usr/local/bin/look"
    chmod +x "$root/usr/local/bin/look"
    printf '[Unit]\nAfter=multi-user.target\n[Service]\nType=oneshot\nExecStart=/usr/local/bin/look\n' > "$root/etc/systemd/system/look.service"
    mkdir -p "$root/etc/systemd/system/graphical.target.wants"
    ln -s ../look.service "$root/etc/systemd/system/graphical.target.wants/"
    timeout -k 10 900 systemd-nspawn --quiet --directory="$root" --private-network --register=no --keep-unit --boot > "$work/boot.log" 2>&1 || true
    cat "$root/look.out" || { tail -n 30 "$work/boot.log"; return 1; }
    if ! grep -q '^ended$' "$root/look.out" || grep -q ^FAILED "$root/look.out"; then
        tail -n 40 "$root/look.log"
        return 1
    fi
    rm -rf "$root"
}
# The common prologue of both scripts. Defines: check WHAT COMMAND.
common='#!/bin/bash
exec 3> /look.out > /look.log 2>&1
export DEBIAN_FRONTEND=noninteractive
check() { if eval "$2"; then echo "ok      $1" >&3; else echo "FAILED  $1" >&3; journalctl -u matriarch --no-pager -n 20; fi; }
ask() { matriarch shell --wait=60000 "$@"; }
finish() { echo ended >&3; systemctl --no-block poweroff; }
trap finish EXIT
set -x
'

{
    echo "$common"
    cat << 'LOOK'
# A typical setup: a persistent data directory and a custom JVM option.
sed -i 's#^dataDir=.*#dataDir=/var/lib/zookeeper#' /etc/zookeeper/conf/zoo.cfg
echo 7 > /etc/zookeeper/conf/myid
echo 'JAVA_OPTS="-Djute.maxbuffer=3000000"' >> /etc/default/zookeeper
systemctl restart zookeeper
. /etc/zookeeper/conf/environment
for _ in $(seq 60); do
    $JAVA -cp "$CLASSPATH" org.apache.zookeeper.ZooKeeperMain create /old existing 2>&1 | grep -q 'Created /old' && break
    sleep 1
done

check "is installed in the place of zookeeperd" "apt-get install -y /matriarch.deb"
check "has its data" '[ "$(ask get /old)" = existing ]'
check "has its configuration and options" 'grep -qx 7 /var/lib/zookeeper/myid && tr "\0" "\n" < /proc/$(systemctl show -P MainPID matriarch)/cmdline | grep -qx -- -Djute.maxbuffer=3000000'
check "answers by its names" 'systemctl is-active zookeeper && /usr/share/zookeeper/bin/zkServer.sh status'
check "survives the purge of the former packages" 'dpkg --purge zookeeperd zookeeper && systemctl restart matriarch && [ "$(ask get /old)" = existing ]'

ask create /new added
check "is upgraded with data in place" 'dpkg -i /later.deb && [ "$(dpkg-query -f "\${Version}" -W matriarch)" = 999 ] && [ "$(ask get /new)" = added ]'
check "keeps a changed configuration" 'grep -q ^dataDir=/var/lib/zookeeper /etc/zookeeper/conf/zoo.cfg'
check "is removed and comes back, after the files were another's" 'dpkg -r matriarch && chown -R daemon: /var/lib/matriarch && dpkg -i /later.deb && [ "$(ask get /new)" = added ]'
check "is purged" 'dpkg --purge matriarch && [ ! -e /usr/share/matriarch ] && ! systemctl is-active matriarch'
check "keeps data and configuration after a purge" '[ -d /var/lib/matriarch/version-2 ] && grep -q ^dataDir=/var/lib/zookeeper /etc/zookeeper/matriarch/zoo.cfg && grep -q jute.maxbuffer /etc/default/matriarch'
check "is installed again after a purge" 'dpkg -i /later.deb && [ "$(ask get /new)" = added ]'
LOOK
} | boot replaced

{
    echo "$common"
    cat << 'LOOK'
systemctl stop zookeeper
dpkg --purge zookeeperd zookeeper
check "is installed in a fresh system" 'dpkg -i /matriarch.deb'
check "has a unit without fault" 'systemd-analyze verify matriarch.service'
check "serves" 'ask create /x y'
check "runs as a user of its own" '[ "$(stat -c %U /proc/$(systemctl show -P MainPID matriarch))" = matriarch ]'
check "uses the class archive" 'grep -q /var/cache/matriarch/classes- /proc/$(systemctl show -P MainPID matriarch)/maps'
check "keeps its data over a restart" 'systemctl restart matriarch && [ "$(ask get /x)" = y ]'
check "comes back after a kill" 'systemctl kill -s KILL matriarch; sleep 3; [ "$(ask get /x)" = y ]'
cd /etc/zookeeper/conf
echo changeit > password
keytool -genkeypair -keyalg EC -dname CN=ann -ext san=dns:localhost -keystore keys.p12 -storetype PKCS12 -storepass changeit
keytool -exportcert -keystore keys.p12 -storepass changeit | keytool -importcert -noprompt -keystore trust.p12 -storetype PKCS12 -storepass changeit
chown matriarch: password keys.p12 trust.p12
chmod 600 password keys.p12
# The lines are there, as a comment.
sed -i -E 's/^#(secureClientPort|ssl\.)/\1/' zoo.cfg
echo zookeeper.client.secure=true > /client.properties
sed -n 's/^ssl\./zookeeper.&/p' zoo.cfg >> /client.properties
check "serves by TLS" 'systemctl restart matriarch && [[ $(ask --servers localhost:2281 --client-configuration /client.properties whoami) == *"x509: CN=ann"* ]]'
cd /
check "stops cleanly" 'systemctl stop matriarch && [ "$(systemctl show -P Result matriarch)" = success ]'
echo clientPort=99999999 >> /etc/zookeeper/conf/zoo.cfg
systemctl start matriarch
sleep 10
check "is not started again and again with a wrong file" '[ "$(systemctl show -P NRestarts matriarch)" = 0 ] && systemctl is-failed -q matriarch'
LOOK
} | boot fresh
