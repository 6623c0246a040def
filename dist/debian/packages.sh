#!/bin/bash
# Tests the Debian package and the tarball on Debian hosts with systemd and sshd. Requires root, a JDK, python3, systemd-container,
# iproute2 and openssh-client. "bin/release-check packages" provides the arguments.
#
#   mvn package -DskipTests -pl dist/debian -am
#   dist/debian/packages.sh [--all] ROOT.tar OLD_DIST [SCENARIO...]
#
# ROOT.tar is the root file system that hosts.sh describes. OLD_DIST is the directory "dist" of a build of the previous release.
#
#   takeover         the package replaces zookeeperd and keeps its data; upgrade, removal and purge
#   fresh            the package on an empty host, with the class archive; with --all, also TLS
#   units            the server, backup and witness units: failures, late mounts, an upgrade with an old Java, removal and purge
#   install_tarball  the steps that "matriarch init" prints, on one host, and a reboot
#   upgrade_package  three hosts with the previous release, under client load: a failed upgrade, its rollback, and the upgrade;
#                    with --all, also the events of two years, up to the loss of all hosts
#   install_package, upgrade_tarball   the same with the other format; by name or with --all
#
# shellcheck disable=SC2016,SC2317 # "check" evaluates its argument
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
options=() all=false
if [ "${1:-}" = --all ]; then options=(--all) all=true && shift; fi
[ $# -ge 2 ] || { echo "usage: $0 [--all] ROOT.tar OLD_DIST [SCENARIO...]" >&2; exit 2; }
[ "$(id -u)" = 0 ] || { echo "run this as root: it boots other systems" >&2; exit 2; }
base=$(realpath "$1") old_dist=$(realpath "$2")
shift 2

# Each scenario runs this script again, in its own network and mount namespaces.
if [ -z "${PACKAGES_ELAPSED:-}" ]; then
    if [ $# = 0 ]; then
        set -- takeover fresh units install_tarball upgrade_package
        if $all; then set -- "$@" install_package upgrade_tarball; fi
    fi
    status=0
    for scenario in "$@"; do
        PACKAGES_ELAPSED=$SECONDS unshare --net --mount "$here/packages.sh" "${options[@]}" "$base" "$old_dist" "$scenario" ||
            { echo "FAILED  $scenario" && status=1; }
    done
    exit $status
fi
SECONDS=$PACKAGES_ELAPSED scenario=$1
# shellcheck source=dist/debian/hosts.sh
. "$here/hosts.sh"

# built DIST: prints the tarball or the Debian package, as the scenario requires.
built() {
    case $scenario in
        *_tarball) set -- "$1"/target/matriarch-*.tar.gz ;;
        *) set -- "$1"/debian/target/matriarch_*.deb ;;
    esac
    if [ $# != 1 ] || [ ! -f "$1" ]; then echo "expected exactly one file, but found: $*" >&2; exit 2; fi
    echo "$1"
}
new=$(built "${here%/*}")

# --- the Debian package alone ----------------------------------------------------------------------------------------------
# These functions run as root on the host, without "set -e".
ask() { matriarch shell --wait=60s "$@"; }
pid() { systemctl show -P MainPID "$1"; }
runs() { [ "$(cat "/proc/$(pid "$1")/comm")" = java ]; }
no_process() { ! grep -qsx java /proc/[0-9]*/comm; }
backed_up() { ask create "/$1" "$1" && within 90 "grep -rqa /$1 $2"; }

# disk DIRECTORY: moves the directory's contents to a bind mount.
disk() {
    local source
    source=/disks/$(systemd-escape -p "$1" | tr -dc '[:lower:]')
    install -d -o matriarch -g matriarch /disks "$1"
    mv "$1" "$source"
    mkdir "$1"
    echo "$source ${1// /\\040} none bind,noauto 0 0" >> /etc/fstab
}

takeover() {
    # A typical setup: a persistent data directory and a custom JVM option.
    sed -i 's#^dataDir=.*#dataDir=/var/lib/zookeeper#' /etc/zookeeper/conf/zoo.cfg
    echo 7 > /etc/zookeeper/conf/myid
    echo 'JAVA_OPTS="-Djute.maxbuffer=3000000"' >> /etc/default/zookeeper
    systemctl restart zookeeper
    # shellcheck disable=SC1091
    . /etc/zookeeper/conf/environment
    for _ in $(seq 60); do
        $JAVA -cp "$CLASSPATH" org.apache.zookeeper.ZooKeeperMain create /old existing 2>&1 | grep -q 'Created /old' && break
        sleep 1
    done

    check "is installed in the place of zookeeperd" "apt-get install -y /matriarch.deb"
    check "has its data" '[ "$(ask get /old)" = existing ]'
    check "has its configuration and options" 'grep -qx 7 /var/lib/zookeeper/myid &&
        tr "\0" "\n" < /proc/$(systemctl show -P MainPID matriarch)/cmdline | grep -qx -- -Djute.maxbuffer=3000000'
    check "answers by its names" 'systemctl is-active zookeeper && /usr/share/zookeeper/bin/zkServer.sh status'
    check "survives the purge of the former packages" \
        'dpkg --purge zookeeperd zookeeper && systemctl restart matriarch && [ "$(ask get /old)" = existing ]'

    ask create /new added > /dev/null
    check "is upgraded with data in place" \
        'dpkg -i /later.deb && [ "$(dpkg-query -f "\${Version}" -W matriarch)" = 999 ] && [ "$(ask get /new)" = added ]'
    check "keeps a changed configuration" 'grep -q ^dataDir=/var/lib/zookeeper /etc/zookeeper/conf/zoo.cfg'
    check "is removed and comes back, after the files were another's" \
        'dpkg -r matriarch && chown -R daemon: /var/lib/matriarch && dpkg -i /later.deb && [ "$(ask get /new)" = added ]'
    check "is purged" 'dpkg --purge matriarch && [ ! -e /usr/share/matriarch ] && ! systemctl is-active matriarch'
    check "keeps data and configuration after a purge" '[ -d /var/lib/matriarch/version-2 ] &&
        grep -q ^dataDir=/var/lib/zookeeper /etc/zookeeper/matriarch/zoo.cfg && grep -q jute.maxbuffer /etc/default/matriarch'
    check "is installed again after a purge" 'dpkg -i /later.deb && [ "$(ask get /new)" = added ]'
}

fresh() {
    check "is installed in a fresh system" 'dpkg -i /matriarch.deb'
    check "serves" 'ask create /x y'
    check "runs as a user of its own" '[ "$(stat -c %U /proc/$(systemctl show -P MainPID matriarch))" = matriarch ]'
    check "uses the class archive" 'grep -q /var/cache/matriarch/classes- /proc/$(systemctl show -P MainPID matriarch)/maps'
    check "comes back after a kill" 'systemctl kill -s KILL matriarch && [ "$(ask get /x)" = y ]'
    if $all; then fresh_tls; fi
    check "stops cleanly" 'systemctl stop matriarch && [ "$(systemctl show -P Result matriarch)" = success ]'
    echo clientPort=99999999 >> /etc/zookeeper/conf/zoo.cfg
    systemctl start matriarch
    check "is not started again and again with a wrong file" \
        'within 30 "systemctl is-failed -q matriarch" && [ "$(systemctl show -P NRestarts matriarch)" = 0 ]'
}

fresh_tls() {
    cd /etc/zookeeper/conf || exit
    echo changeit > password
    keytool -genkeypair -keyalg EC -dname CN=ann -ext san=dns:localhost -keystore keys.p12 -storetype PKCS12 -storepass changeit
    keytool -exportcert -keystore keys.p12 -storepass changeit |
        keytool -importcert -noprompt -keystore trust.p12 -storetype PKCS12 -storepass changeit
    chown matriarch: password keys.p12 trust.p12
    chmod 600 password keys.p12
    # The lines are there, as a comment.
    sed -i -E 's/^#(secureClientPort|ssl\.)/\1/' zoo.cfg
    echo zookeeper.client.secure=true > /client.properties
    sed -n 's/^ssl\./zookeeper.&/p' zoo.cfg >> /client.properties
    check "serves by TLS" 'systemctl restart matriarch &&
        [[ $(ask --servers localhost:2281 --client-configuration /client.properties whoami) == *"x509: CN=ann"* ]]'
}

units() {
    local units=(matriarch matriarch-backup matriarch-witness) unit directory
    dpkg -i /matriarch.deb > /dev/null
    check "leaves the backup and the witness off" '! systemctl is-active matriarch-backup matriarch-witness &&
        [ "$(systemctl is-enabled matriarch-backup matriarch-witness | xargs)" = "disabled disabled" ]'
    check "has valid units" 'systemd-analyze verify matriarch.service matriarch-backup.service matriarch-witness.service > /verify 2>&1 &&
        ! grep matriarch /verify'

    # A backup follows an ensemble, so make the server an ensemble of one.
    printf '%s\n' standaloneEnabled=false initLimit=10 syncLimit=5 server.1=127.0.0.1:2888:3888 >> /etc/zookeeper/conf/zoo.cfg
    echo 1 > /var/lib/zookeeper/myid
    echo 'BACKUP_OPTIONS="--servers 127.0.0.1:2181"' > /etc/default/matriarch-backup
    systemctl restart matriarch
    ask ls / > /dev/null
    systemctl enable --now matriarch-backup matriarch-witness
    check "backs up a write" 'backed_up first /var/lib/matriarch-backup'
    check "runs the witness" 'within 60 "[ -S /run/matriarch/witness.sock ]"'

    # A start that fails at once, more often than systemd's default limit allows.
    for unit in "${units[@]}"; do
        mkdir -p "/run/systemd/system/$unit.service.d"
        printf '[Service]\nRestartSec=100ms\nExecStartPre=/bin/test ! -e /broken\n' > "/run/systemd/system/$unit.service.d/fail.conf"
    done
    systemctl daemon-reload
    touch /broken
    systemctl kill -s KILL "${units[@]}"
    for unit in "${units[@]}"; do
        check "$unit is restarted after many quick failures" 'within 15 "[ \$(systemctl show -P NRestarts $unit) -gt 10 ]"'
    done
    rm /broken
    for unit in "${units[@]}"; do check "$unit recovers without help" 'within 20 "runs $unit"'; done
    rm -r /run/systemd/system/matriarch*.service.d
    systemctl daemon-reload
    systemctl reset-failed
    systemctl start "${units[@]}"

    # Disks that nothing else mounts. One has a space in its name, and one is reached through a link.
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
    # shellcheck disable=SC2034 # the checks read it
    for unit in "${units[@]}"; do before[$unit]=$(pid "$unit"); done
    mkdir -p /opt/old/bin && cp /bin/false /opt/old/bin/java && echo 'JAVA_VERSION="17.0.9"' > /opt/old/release
    echo '  JAVA_HOME="/opt/old" ' >> /etc/default/matriarch
    check "an upgrade with an old Java fails, and stops no server" '! dpkg -i /later.deb && [ "$(pid matriarch)" = "${before[matriarch]}" ]'
    sed -i '/JAVA_HOME=/d' /etc/default/matriarch
    dpkg --configure matriarch > /dev/null
    for unit in "${units[@]}"; do
        check "an upgrade restarts $unit" 'within 20 "runs $unit" && [ "$(pid $unit)" != "${before[$unit]}" ]'
    done
    systemctl stop matriarch-backup
    check "an upgrade leaves a stopped backup stopped" 'dpkg -i /later.deb && ! systemctl is-active matriarch-backup'
    systemctl start matriarch-backup
    check "a removal stops every process" 'dpkg -r matriarch && within 10 no_process'
    dpkg -i /later.deb > /dev/null
    for unit in "${units[@]}"; do check "a new installation starts $unit, which was enabled" 'within 20 "runs $unit"'; done
    check "a purge stops every process" 'dpkg --purge matriarch && within 10 no_process'
    check "a purge leaves no links to units" '! find /etc/systemd /run/systemd/generator -name "matriarch*" | grep .'
    check "a purge keeps the backup" 'grep -rqa /second /disks/srvmyxbackup'
}

# Runs the scenario's function on host 1.
run_on_host() {
    cp "$new" "$work/zk1/matriarch.deb"
    # The same package with a higher version.
    dpkg-deb -R "$new" "$work/later"
    sed -i 's/^Version: .*/Version: 999/' "$work/later/DEBIAN/control"
    dpkg-deb --root-owner-group -Znone -b "$work/later" "$work/zk1/later.deb" > /dev/null
    {
        echo "cd /; export DEBIAN_FRONTEND=noninteractive; work=/root scenario=$scenario all=$all SECONDS=$SECONDS"
        declare -f check within ask pid runs no_process backed_up disk fresh_tls "$scenario"
        echo "$scenario"
    } > "$work/zk1/scenario"
    timeout 900 ssh -n zk1.example.com sudo bash /scenario
}

# --- a new ensemble --------------------------------------------------------------------------------------------------------
follow_printed_steps() {
    unpack "$new" "$work/new"
    PATH=$work/new/bin:$PATH
    create 1
    check "init prints four more commands" 'matriarch init zk1.example.com | grep "^  matriarch " > steps && [ "$(wc -l < steps)" = 4 ]'
    check "they end with a service that leads" 'sed "s#FILE#$new#" steps > script && sh -ex script > result && grep -x leading result'
    check "the server has its own user" '[ "$(on 1 "stat -c %U /proc/\$(systemctl show -P MainPID matriarch)")" = matriarch ]'
    check "only that user reads its key" '[ "$(on 1 sudo stat -c %U:%a /etc/zookeeper/matriarch/server.pem)" = matriarch:600 ]'
    check "zkServer.sh reports the status" "on 1 sudo $1/zkServer.sh status | grep Mode:"
    check "the backup works from another host" 'matriarch backup --context ensemble/backup --to copy'
    halt 1
    boot 1
    check "the server starts at boot" 'within 90 "tail -n 1 script | timeout 90 sh | grep -x leading"'
}

# --- an ensemble under client load -----------------------------------------------------------------------------------------
# Until all hosts are lost, the client must keep its session and every acknowledged write.

# describe FIELD JSON: edits ensemble.json.
describe() {
    python3 -c 'import json, sys
description = json.load(open("ensemble/ensemble.json"))
description["blueprint"][sys.argv[1]] = json.loads(sys.argv[2])
json.dump(description, open("ensemble/ensemble.json", "w"), indent=2)' "$@"
}
on_servers() { for n in $servers; do on "$n" "$@" || return; done; }
processes() { on_servers systemctl show -P InvocationID matriarch; }
versions() { on_servers 'matriarch version | head -n 1; dpkg-query -W matriarch 2> /dev/null; dpkg --verify matriarch 2> /dev/null; true'; }
backup_process() { on 5 systemctl show -P InvocationID matriarch-backup; }
have_option() { on_servers "grep -qzx -- $1 /proc/\$(systemctl show -P MainPID matriarch)/cmdline"; }
# fails_with TEXT COMMAND...
fails_with() { if "${@:2}" 2>&1 | tee refusal; then return 1; fi; grep -q "$1" refusal; }
has_no_changes() { matriarch deploy --dry-run "$@" | tee /dev/stderr | grep -x 'Nothing to change.'; }

# The client reads its certificates whenever it connects.
hand_out() { cp ensemble/apps/load/*.pem app/ && touch reconnect && within 60 '[ ! -e reconnect ]'; }
acknowledged() { grep -c ^w acks || true; }
list_znodes() { matriarch shell --context ensemble/admin --wait 60s ls /load | tr -d '[] ' | tr , '\n' | sort > znodes; }
has_writes() { list_znodes && grep ^w "$1" | sort | comm -23 - znodes | diff /dev/null -; }
is_intact() {
    local count
    count=$(acknowledged)
    within 60 "[ \$(acknowledged) -gt $count ]" || { cat client.log; return 1; }
    cp acks expected && has_writes expected && grep -x session znodes
}
# step DESCRIPTION COMMAND: a check, after which the client must have lost nothing.
step() { check "$1" "{ $2; } && is_intact"; }

# Whether the backup gets a write that is acknowledged after this call.
backup_follows() {
    local zxid
    zxid=$(matriarch shell --context ensemble/admin create -s /mark > /dev/null && matriarch shell --context ensemble/admin stat / |
        sed -n 's/^pZxid = //p')
    within 90 "[ \$((\$(backup_zxid))) -ge $((zxid)) ]" || { on 5 sudo journalctl -u matriarch-backup -n 20; return 1; }
}
backup_zxid() { matriarch backup --list "$work/zk5/var/lib/matriarch-backup" --json | grep -o '0x[0-9a-f]*' | tail -n 1; }

interrupt_deploy() {
    setsid matriarch deploy --yes &
    local process=$! end=$((SECONDS + 180))
    until compgen -G "$work/zk*/var/lib/matriarch-deploy/former"; do
        [ "$SECONDS" -lt $end ] && kill -0 $process || return 1
        sleep 0.05
    done
    kill -KILL -- -$process
    ! wait $process
}

upgrade() {
    servers='1 2 3'
    old=$(built "$old_dist")
    unpack "$old" "$work/old"
    unpack "$new" "$work/new"
    for n in $servers; do create "$n"; done

    PATH=$work/old/bin:$PATH
    check "the previous release deploys" \
        'matriarch init zk{1,2,3}.example.com && matriarch deploy --package "$old" && matriarch app add load'
    cp -a ensemble first-day
    cp -a ensemble/apps/load app
    sed -i "s#$PWD/ensemble/apps/load/#$PWD/app/#" app/client.properties
    : > acks
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$work/old/lib/matriarch.jar" "$here/WriteLoad.java" \
        zk1.example.com:2281,zk2.example.com:2281,zk3.example.com:2281/load ./app/client.properties reconnect \
        >> acks 2> client.log &
    client=$!
    step "the client writes" true

    PATH=$work/new/bin:$PATH
    step "a failed upgrade is rolled back, also for dpkg" 'versions > before && processes > invocations &&
        describe jvmOptions [\"-javaagent:/missing.jar\"] &&
        fails_with "serving with its former state" matriarch deploy --package "$new" --yes && versions | diff before - &&
        [ "$(processes | grep -cFxf invocations)" = 2 ] && on_servers "! sudo grep missing.jar /etc/default/matriarch" &&
        describe jvmOptions []'
    step "the servers are upgraded" '(umask 027 && matriarch deploy --package "$new" --yes) &&
        on_servers matriarch version | grep -c "^$(matriarch version | head -n 1 | cut -d" " -f1,2) " | grep -x 3'
}

# Continues after the upgrade of the Debian package.
two_years() {
    step "a rolling restart works" \
        "matriarch ensemble rolling-restart --context ensemble/admin --restart-command 'ssh {host} sudo systemctl restart matriarch'"
    step "a killed update is completed" 'describe heap \"300m\" && describe jvmOptions [\"-Dyear=2\"] && interrupt_deploy &&
        matriarch deploy --yes && have_option -Xmx300m && have_option -Dyear=2'
    create 5
    step "the backup host is added" 'describe backup "{\"host\": \"zk5.example.com\"}" && matriarch deploy && backup_follows &&
        python3 -c "import urllib.request as r; print(r.build_opener(r.ProxyHandler({})).open(\"http://zk5:7001/metrics\").read())" |
        grep matriarch_backup_current_timestamp_seconds'
    step "with nothing to do, nothing changes" \
        '{ processes; backup_process; } > before && has_no_changes && matriarch deploy --yes && { processes; backup_process; } |
        cmp - before'

    cp -a ensemble stale
    step "the certificates are renewed" 'matriarch certs renew && hand_out && within 60 "matriarch certs status" && backup_follows &&
        cmp ensemble/backup/quorum.pem "$work/zk5/etc/matriarch-backup/quorum.pem"'
    halt 2
    create 4
    servers='1 3 4'
    cp "$new" "$work/zk4/matriarch.deb"
    check "the package alone starts a standalone server" 'on 4 sudo dpkg -i /matriarch.deb && on 4 matriarch shell --wait 60s create /used'
    check "a host with data is refused" '! matriarch member replace zk2.example.com zk4.example.com && on 4 matriarch shell delete /used'
    step "a dead host is replaced" 'matriarch member replace zk2.example.com zk4.example.com && have_option -Xmx300m && backup_follows &&
        grep zk4 "$work/zk5/etc/matriarch-backup/context.properties"'
    step "stale copies are refused" 'fails_with behind matriarch deploy --dir stale --yes &&
        fails_with behind "$work/old/bin/matriarch" deploy --dir first-day --wait 60s &&
        cmp ensemble/hosts/zk1.example.com/server.pem "$work/zk1/etc/zookeeper/matriarch/server.pem"'
    step "a stale copy is brought up to date" 'matriarch deploy --dir stale --pull && matriarch deploy --dir stale --dry-run |
        tee /dev/stderr | { ! grep -E "server.pem|restart server"; }'
    boot 2
    step "the old server is stopped when its host returns" 'matriarch member remove 2 && ! on 2 systemctl is-active matriarch'
    destroy 2

    rm -rf ensemble stale first-day
    step "a lost directory is created again" 'matriarch init --from zk1.example.com && hand_out'
    step "its new authorities replace the old ones" \
        'matriarch certs rotate --finish && hand_out && matriarch certs status && backup_follows'
    echo "        $scenario: one session has $(acknowledged) acknowledged writes"

    cp acks saved
    check "the backup is current" backup_follows
    kill "$client"
    for n in $servers; do
        destroy "$n"
        create "$n"
    done
    check "empty hosts do not found an ensemble" 'fails_with from-backup matriarch deploy --package "$new" --yes'
    check "all hosts are restored from the backup" 'rm -rf copy && cp -a "$work/zk5/var/lib/matriarch-backup" copy &&
        matriarch deploy --from-backup copy && has_writes saved && have_option -Xmx300m'
    check "the backup continues, without --allow-restored" 'backup_follows && has_no_changes &&
        on 5 "! grep -a allow-restored /proc/\$(systemctl show -P MainPID matriarch-backup)/cmdline"'
}

# Creating the class archives takes longer than these scenarios gain from them, so at most one host does it.
if $all || [ "$scenario" = fresh ]; then archive_host=1; fi
export MATRIARCH_CLASSES=none
create_network
case $scenario in
    takeover)
        create_with_zookeeper 1
        run_on_host
        ;;
    fresh | units)
        create 1
        run_on_host
        ;;
    install_tarball) follow_printed_steps /opt/matriarch/bin ;;
    install_package) follow_printed_steps /usr/share/zookeeper/bin ;;
    upgrade_tarball) upgrade ;;
    upgrade_package)
        upgrade
        if $all; then two_years; fi
        ;;
    *) echo "unknown scenario '$scenario': see the top of $0" >&2; exit 2 ;;
esac
