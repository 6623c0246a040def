#!/bin/bash
# Runs Prometheus against a three-server ensemble on 127.0.0.1. The alerts must pass their tests, and every dashboard query must
# return data. Then servers are killed and restarted, and the alerts and the dashboard must follow. Takes about two minutes and requires
# python3, which serves the metrics of a service.
#
#   apt-get download prometheus && dpkg-deb -x prometheus_*.deb /tmp/prometheus     (Debian's package, not installed)
#   monitoring/try.sh /tmp/prometheus/usr/bin
#
# MATRIARCH is the command that starts a server; bin/matriarch if it is not set.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
tools=${1:-/usr/bin}
if [ ! -x "$tools/prometheus" ] || [ ! -x "$tools/promtool" ]; then
    echo "no prometheus and promtool in $tools: see the first lines of $0" >&2
    exit 2
fi
matriarch=${MATRIARCH:-$here/../bin/matriarch}

work=$(mktemp -d)
pids=()
clean() {
    for pid in "${pids[@]}"; do kill -9 "$pid" 2> /dev/null || true; done
    rm -rf "$work"
}
trap clean EXIT
fail() {
    echo "FAILED  $*"
    tail -n 15 "$work"/*.log
    exit 1
}
ok() { echo "ok      $*"; }
# within SECONDS COMMAND...: retries the command until it succeeds.
within() {
    local end=$((SECONDS + $1))
    shift
    until "$@" > /dev/null 2>&1; do
        [ $SECONDS -lt $end ] || return 1
        sleep 1
    done
}
# Find unused ports.
port=$((20000 + RANDOM % 10000))
free() {
    while (exec 3<> "/dev/tcp/127.0.0.1/$port") 2> /dev/null; do port=$((port + 1)); done
    echo $port
}
ports=()
for _ in $(seq 14); do
    port=$(($(free) + 1))
    ports+=($((port - 1)))
done
# start ID. With read-only mode, a server without a quorum still reports most metrics, which must not hide the outage.
start() {
    JVMFLAGS="${JVMFLAGS:-} -Dreadonlymode.enabled=true" "$matriarch" server "$work/$1.cfg" >> "$work/server-$1.log" 2>&1 &
    pids[$1]=$!
    disown
}
for i in 1 2 3; do
    mkdir -p "$work/$i"
    echo $i > "$work/$i/myid"
    cat > "$work/$i.cfg" << END
dataDir=$work/$i
tickTime=2000
initLimit=30
syncLimit=15
admin.enableServer=false
metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
metricsProvider.httpHost=127.0.0.1
metricsProvider.httpPort=${ports[$i]}
server.1=127.0.0.1:${ports[4]}:${ports[5]};127.0.0.1:${ports[10]}
server.2=127.0.0.1:${ports[6]}:${ports[7]};127.0.0.1:${ports[11]}
server.3=127.0.0.1:${ports[8]}:${ports[9]};127.0.0.1:${ports[12]}
END
    start $i
done
python3 -m http.server --bind 127.0.0.1 --directory "$here/test" "${ports[13]}" > /dev/null 2>&1 &
pids+=($!)
disown

"$tools/promtool" check rules "$here/alerts.yml" > "$work/rules.log" || fail "the alert rules are invalid"
"$tools/promtool" test rules "$here"/test/*.yml >> "$work/rules.log" 2>&1 || fail "the alerts fail their tests"
ok "the alerts pass their tests"
# Shorten the production intervals from minutes to seconds.
sed -E 's/for: [0-9]+[ms]/for: 1s/' "$here/alerts.yml" > "$work/alerts.yml"
cat > "$work/prometheus.yml" << END
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [alerts.yml]
scrape_configs:
  - job_name: kubernetes-pods
    static_configs: [{targets: ["127.0.0.1:${ports[1]}", "127.0.0.1:${ports[2]}", "127.0.0.1:${ports[3]}"]}]
  - job_name: service
    metrics_path: /service-metrics.txt
    static_configs: [{targets: ["127.0.0.1:${ports[13]}"]}]
END
url=http://127.0.0.1:${ports[0]}
"$tools/prometheus" --config.file="$work/prometheus.yml" --storage.tsdb.path="$work/data" --web.listen-address="${url#http://}" \
    > "$work/prometheus.log" 2>&1 &
pids+=($!)
disown

# has QUERY: succeeds if the query returns data.
has() { [ -n "$("$tools/promtool" query instant "$url" "$1")" ]; }
within 240 has 'count(znode_count) == 3' || fail "Prometheus does not scrape three serving servers"
has 'max(synced_followers) == 2' || within 90 has 'max(synced_followers) == 2' || fail "the leader does not have two followers"
ok "Prometheus scrapes three servers"

servers=127.0.0.1:${ports[10]},127.0.0.1:${ports[11]},127.0.0.1:${ports[12]}
printf 'create /app some\nget /app\nset /app other\nls /app\n' | "$matriarch" shell --servers "$servers" > "$work/shell.log" 2>&1 ||
    fail "no client can write"
# Wait for two more scrapes, so that every rate is defined.
within 90 has 'sum(rate(readlatency_count[1m])) > 0' || fail "reads are not counted"

# queries FILE JOB: prints the dashboard's queries, with values for its variables.
queries() {
    sed -n 's/^ *"expr": "\(.*\)",$/\1/p' "$here/$1" |
        sed -E 's/\\"/"/g; s/[$]__rate_interval/1m/g; s/[$]__range/1h/g; s/[$](instance|namespace|release)/.*/g'"; s/[$]job/$2/g"
}
count=0
while IFS= read -r query; do
    within 60 has "$query" || fail "the dashboard's query returns no data: $query"
    count=$((count + 1))
done < <(queries grafana.json kubernetes-pods; queries grafana-services.json service)
[ $count = "$(cat "$here"/grafana*.json | grep -c '"expr"')" ] || fail "only $count queries were found in the dashboards"
ok "all $count queries of the dashboards return data"

fires() { has "ALERTS{alertname=\"$1\",alertstate=\"firing\"}"; }
# The disk of this machine may be slow or full, so those alerts do not count.
quiet() { has 'absent(ALERTS{alertstate="firing",alertname!~"ZooKeeper(Slow.*|DiskFull|Elections)"})'; }
# shows COUNT: succeeds if the first panel shows that many servers.
shows() { has "($(queries grafana.json kubernetes-pods | sed -n 1p)) == $1"; }
within 30 quiet || fail "an alert fires on a healthy ensemble"
shows 3 || fail "the dashboard does not show three servers"

address=$("$tools/promtool" query instant "$url" leader_uptime | sed -n 's/.*instance="127.0.0.1:\([0-9]*\)".*/\1/p')
for i in 1 2 3; do
    if [ "${ports[$i]}" = "$address" ]; then leader=$i; fi
done
kill -9 "${pids[$leader]}"
within 90 fires ZooKeeperServerDown || fail "no alert for a server that is down"
within 90 fires ZooKeeperFollowerMissing || fail "no alert for a missing follower"
ok "the alerts fire when the leader is killed"

second=$((leader % 3 + 1))
kill -9 "${pids[$second]}"
within 90 has 'count(znode_count) == 1 unless count(uptime)' || fail "the last server does not enter read-only mode"
within 90 fires ZooKeeperNoService || fail "no alert for a lost quorum"
within 30 shows 0 || fail "the dashboard shows serving servers without a quorum"
ok "the alerts and the dashboard report a lost quorum"

start "$leader"
start "$second"
within 120 shows 3 || fail "the dashboard does not show the recovery"
within 90 quiet || fail "an alert still fires after the recovery"
ok "the alerts end when the ensemble recovers"
