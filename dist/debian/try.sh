#!/bin/bash
# Boots a Debian system with systemd and installs the package over zookeeperd and its data. Then purges the old package, upgrades,
# breaks the configuration, and removes the package. Repeats on a fresh system that has only a Java runtime. A third boot takes the
# server, backup and witness units through failures, late mounts, an upgrade and a purge. Takes about 15 minutes and requires root.
#
#   apt-get install --no-install-recommends mmdebstrap systemd-container
#   mvn package -DskipTests -pl dist/debian -am
#   dist/debian/try.sh [ROOT.tar [replaced|fresh|units]]
#
# ROOT.tar is a Debian root file system with systemd-sysv, dbus, zookeeperd and a Java runtime. By default it is built. The booted
# system has no network.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
[ "$(id -u)" = 0 ] || { echo "run this as root: it boots another system" >&2; exit 2; }
only=${2:-}
case $only in '' | replaced | fresh | units) ;; *) echo "unknown boot '$only': expected replaced, fresh or units" >&2; exit 2 ;; esac
set -- "${1:-}" "$here"/target/matriarch_*.deb
if [ $# != 2 ] || [ ! -f "$2" ]; then echo "not exactly one package in dist/debian/target: build it first, as above" >&2; exit 2; fi
deb=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

base=$1
if [ -z "$base" ]; then
    base=$work/root.tar
    mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --include=systemd-sysv,dbus,zookeeperd,openjdk-25-jre-headless trixie "$base"
fi

# boot NAME < SCRIPT: unpacks and boots a root file system, runs the script in it, prints the results and requires all checks to
# pass.
boot() {
    local root=$work/$1
    if [ "${only:-$1}" != "$1" ]; then cat > /dev/null; return; fi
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
# The common prologue of the scripts. Defines: check WHAT COMMAND, and within SECONDS COMMAND.
# shellcheck disable=SC2016
common='#!/bin/bash
exec 3> /look.out > /look.log 2>&1
export DEBIAN_FRONTEND=noninteractive
check() { if eval "$2"; then echo "ok      $1" >&3; else echo "FAILED  $1" >&3; journalctl -u "matriarch*" --no-pager -n 20; fi; }
within() { local end=$((SECONDS + $1)); until eval "$2"; do [ $SECONDS -lt $end ] || return 1; sleep 1; done; }
ask() { matriarch shell --wait=60s "$@"; }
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

{
    echo "$common"
    cat << 'LOOK'
systemctl stop zookeeper
dpkg --purge zookeeperd zookeeper
dpkg -i /matriarch.deb
units="matriarch matriarch-backup matriarch-witness"
pid() { systemctl show -P MainPID "$1"; }
runs() { [ "$(cat "/proc/$(pid "$1")/comm")" = java ]; }
no_process() { ! grep -qsx java /proc/[0-9]*/comm; }
backed_up() { ask create "/$1" "$1" && within 90 "grep -rqa /$1 $2"; }
check "leaves the backup and the witness off" '[ "$(systemctl is-enabled matriarch-backup matriarch-witness | xargs)" = "disabled disabled" ] && ! systemctl is-active matriarch-backup matriarch-witness'
check "has valid units" 'systemd-analyze verify matriarch.service matriarch-backup.service matriarch-witness.service > /verify 2>&1 && ! grep matriarch /verify'

# A backup follows an ensemble, so make the server an ensemble of one.
printf '%s\n' standaloneEnabled=false initLimit=10 syncLimit=5 server.1=127.0.0.1:2888:3888 >> /etc/zookeeper/conf/zoo.cfg
echo 1 > /var/lib/zookeeper/myid
echo 'BACKUP_OPTIONS="--servers 127.0.0.1:2181"' > /etc/default/matriarch-backup
systemctl restart matriarch
ask ls /
systemctl enable --now matriarch-backup matriarch-witness
check "backs up a write" 'backed_up first /var/lib/matriarch-backup'
check "runs the witness" 'within 60 "[ -S /run/matriarch/witness.sock ]"'

# A start that fails at once, more often than systemd's default limit allows.
for unit in $units; do
    mkdir -p "/run/systemd/system/$unit.service.d"
    printf '[Service]\nRestartSec=100ms\nExecStartPre=/bin/test ! -e /broken\n' > "/run/systemd/system/$unit.service.d/fail.conf"
done
systemctl daemon-reload
touch /broken
systemctl kill -s KILL $units
for unit in $units; do
    check "$unit is restarted after many quick failures" 'within 15 "[ \$(systemctl show -P NRestarts $unit) -gt 10 ]"'
done
rm /broken
for unit in $units; do check "$unit recovers without help" 'within 20 "runs $unit"'; done
rm -r /run/systemd/system/matriarch*.service.d
systemctl daemon-reload
systemctl reset-failed
systemctl start $units

# Disks that nothing else mounts. One has a space in its name, and one is reached through a link.
# disk DIRECTORY: moves the directory's contents to a bind mount.
disk() {
    local source
    source=/disks/$(systemd-escape -p "$1" | tr -dc a-z)
    install -d -o matriarch -g matriarch /disks "$1"
    mv "$1" "$source"
    mkdir "$1"
    echo "$source ${1// /\\040} none bind,noauto 0 0" >> /etc/fstab
}
systemctl stop matriarch matriarch-backup
install -d -o matriarch -g matriarch /srv/log/version-2 /srv/log
mv /var/lib/matriarch/version-2/log.* /srv/log/version-2/
ln -s /srv/log /srv/link
echo 'dataLogDir = /srv/link' >> /etc/zookeeper/conf/zoo.cfg
echo 'BACKUP_DIR="/srv/my backup"' >> /etc/default/matriarch-backup
for directory in /var/lib/matriarch /srv/log "/srv/my backup"; do disk "$directory"; done
systemctl daemon-reload
mv /disks/srvlog /disks/absent
touch /disks/srvlog
check "does not start without its log disk" '! systemctl start matriarch && [ "$(pid matriarch)" = 0 ]'
rm /disks/srvlog
mv /disks/absent /disks/srvlog
systemctl restart matriarch matriarch-backup
check "mounts the data disk" 'mountpoint /var/lib/matriarch'
check "mounts the log disk" 'mountpoint /srv/log'
check "mounts the backup disk" 'mountpoint "/srv/my backup"'
systemctl start /var/lib/matriarch /srv/log "/srv/my backup"
systemctl restart matriarch matriarch-backup
check "uses these disks" '[ "$(ask get /first)" = first ] && backed_up second /disks/srvmyxbackup'

declare -A before
for unit in $units; do before[$unit]=$(pid $unit); done
mkdir -p /opt/old/bin && cp /bin/false /opt/old/bin/java && echo 'JAVA_VERSION="17.0.9"' > /opt/old/release
echo '  JAVA_HOME="/opt/old" ' >> /etc/default/matriarch
check "an upgrade with an old Java fails, and stops no server" '! dpkg -i /later.deb && [ "$(pid matriarch)" = "${before[matriarch]}" ]'
sed -i '/JAVA_HOME=/d' /etc/default/matriarch
dpkg --configure matriarch
for unit in $units; do check "an upgrade restarts $unit" 'within 20 "runs $unit" && [ "$(pid $unit)" != "${before[$unit]}" ]'; done
systemctl stop matriarch-backup
check "an upgrade leaves a stopped backup stopped" 'dpkg -i /later.deb && ! systemctl is-active matriarch-backup'
systemctl start matriarch-backup
check "a removal stops every process" 'dpkg -r matriarch && within 10 no_process'
dpkg -i /later.deb
for unit in $units; do check "a new installation starts $unit, which was enabled" 'within 20 "runs $unit"'; done
check "a purge stops every process" 'dpkg --purge matriarch && within 10 no_process'
check "a purge leaves no links to units" '! find /etc/systemd /run/systemd/generator -name "matriarch*" | grep .'
check "a purge keeps the backup" 'grep -rqa /second /disks/srvmyxbackup'
LOOK
} | boot units
