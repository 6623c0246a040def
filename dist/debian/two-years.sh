#!/bin/bash
# Takes one ensemble through the events of two years, under client load, on the hosts of hosts.sh. Until all hosts are lost, the client
# must keep its session and every acknowledged write. Requires root, a JDK, python3, and the packages that deploy.sh names.
#
#   dist/debian/two-years.sh OLD NEW [ROOT.tar]
#
# OLD is release 0.3.0, and NEW is the build under test. Both are tarballs, or both are Debian packages.
#
# shellcheck disable=SC2016,SC2317 # "check" evaluates its argument
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
[ $# -ge 2 ] || { echo "usage: $0 OLD NEW [ROOT.tar]" >&2; exit 2; }
# shellcheck source=dist/debian/hosts.sh
. "$here/hosts.sh"
old=$(realpath "$1") new=$(realpath "$2") base=$(realpath "${3:-$work/root.tar}")

if [ "${4:-}" != isolated ]; then
    # Debian's Java 25 does not satisfy the dependency of the old package.
    [ -n "${3:-}" ] || build_root "$base" default-jre-headless
    unshare --net --mount "$0" "$old" "$new" "$base" isolated
    exit
fi
case $new in *.deb) kind=package ;; *) kind=tarball ;; esac
servers='1 2 3'

# describe FIELD JSON: edits ensemble.json.
describe() {
    python3 -c 'import json, sys
description = json.load(open("ensemble/ensemble.json"))
description["blueprint"][sys.argv[1]] = json.loads(sys.argv[2])
json.dump(description, open("ensemble/ensemble.json", "w"), indent=2)' "$@"
}
on_servers() { for n in $servers; do on "$n" "$@" || return; done; }
processes() { on_servers systemctl show -P InvocationID matriarch; }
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
        [ $SECONDS -lt $end ] && kill -0 $process || return 1
        sleep 0.05
    done
    kill -KILL -- -$process
    ! wait $process
}

create_network
unpack "$old" "$work/old"
unpack "$new" "$work/new"
for n in $servers 5; do create "$n"; done

PATH=$work/old/bin:$PATH
check "release 0.3.0 deploys" 'matriarch init zk{1,2,3}.example.com && matriarch deploy --package "$old" && matriarch app add load'
cp -a ensemble first-day
cp -a ensemble/apps/load app
sed -i "s#$PWD/ensemble/apps/load/#$PWD/app/#" app/client.properties
: > acks
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$work/old/lib/matriarch.jar" "$here/WriteLoad.java" \
    zk1.example.com:2281,zk2.example.com:2281,zk3.example.com:2281/load ./app/client.properties reconnect >> acks 2> client.log &
client=$!
step "the client writes" true

PATH=$work/new/bin:$PATH
step "without --yes, an upgrade restarts nothing" \
    'processes > before && fails_with "Not applied" matriarch deploy --package "$new" < /dev/null && processes | cmp - before'
versions() { on_servers 'matriarch version | head -n 1; dpkg-query -W matriarch 2> /dev/null; dpkg --verify matriarch 2> /dev/null; true'; }
step "a failed upgrade is rolled back, also for dpkg" 'versions > before && describe jvmOptions [\"-javaagent:/missing.jar\"] &&
    fails_with "serving with its former state" matriarch deploy --yes && versions | diff before - && describe jvmOptions []'
step "the servers are upgraded" '(umask 027 && matriarch deploy --yes) && on_servers matriarch version | grep -c "^$(matriarch version |
    head -n 1 | cut -d" " -f1,2) " | grep -x 3'
step "the heap changes" 'describe heap \"300m\" && matriarch deploy --yes && have_option -Xmx300m'
step "an invalid setting restarts nothing" 'processes > before && describe hostSettings "{\"zk1.example.com\": [\"tickTime=often\"]}" &&
    fails_with tickTime matriarch deploy --yes && processes | cmp - before && describe hostSettings {}'
step "a server that does not start is rolled back" 'describe jvmOptions [\"-javaagent:/missing.jar\"] &&
    fails_with "serving with its former state" matriarch deploy --yes && [ "$(processes | grep -cFxf before)" = 2 ] &&
    on_servers "! sudo grep missing.jar /etc/default/matriarch" && describe jvmOptions []'
step "a killed update is completed" 'describe jvmOptions [\"-Dyear=2\"] && interrupt_deploy && matriarch deploy --yes && have_option -Dyear=2'
step "the backup host is added" 'describe backup "{\"host\": \"zk5.example.com\"}" && matriarch deploy && backup_follows &&
    python3 -c "import urllib.request as r; print(r.build_opener(r.ProxyHandler({})).open(\"http://zk5:7001/metrics\").read())" |
    grep matriarch_backup_current_timestamp_seconds'
step "with nothing to do, nothing changes" \
    '{ processes; backup_process; } > before && has_no_changes && matriarch deploy --yes && { processes; backup_process; } | cmp - before'

cp -a ensemble stale
step "the certificates are renewed" 'matriarch certs renew && hand_out && within 60 "matriarch certs status" && backup_follows &&
    cmp ensemble/backup/quorum.pem "$work/zk5/etc/matriarch-backup/quorum.pem"'
halt 2
create 4
servers='1 3 4'
step "a dead host is replaced" 'matriarch member replace zk2.example.com zk4.example.com && have_option -Xmx300m && backup_follows &&
    grep zk4 "$work/zk5/etc/matriarch-backup/context.properties"'
step "stale copies are refused" 'fails_with behind matriarch deploy --dir stale --yes && fails_with behind "$work/old/bin/matriarch" deploy \
    --dir first-day --wait 60s && cmp ensemble/hosts/zk1.example.com/server.pem "$work/zk1/etc/zookeeper/matriarch/server.pem"'
step "a stale copy is brought up to date" 'matriarch deploy --dir stale --pull && matriarch deploy --dir stale --dry-run | tee /dev/stderr |
    { ! grep -E "server.pem|restart server"; }'

rm -rf ensemble stale first-day
step "a lost directory is created again" 'matriarch init --from zk1.example.com && hand_out'
step "its new authorities replace the old ones" 'matriarch certs rotate --finish && hand_out && matriarch certs status && backup_follows'
echo "        $kind: one session has $(acknowledged) acknowledged writes"

cp acks saved
check "the backup is current" backup_follows
kill "$client"
for n in $servers; do destroy "$n" && create "$n"; done
check "empty hosts do not found an ensemble" 'fails_with from-backup matriarch deploy --package "$new" --yes'
check "all hosts are restored from the backup" 'rm -rf copy && cp -a "$work/zk5/var/lib/matriarch-backup" copy &&
    matriarch deploy --from-backup copy && has_writes saved && have_option -Xmx300m'
check "the backup continues, without --allow-restored" 'backup_follows && has_no_changes &&
    on 5 "! grep -a allow-restored /proc/\$(systemctl show -P MainPID matriarch-backup)/cmdline"'
