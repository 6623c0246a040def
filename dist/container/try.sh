#!/bin/bash
# Builds the image and tests it as a replacement for the official ZooKeeper image. First one server, started as that image
# documents. Then three servers on separate networks, with a leader failure and a rolling upgrade under write load. Then a
# StatefulSet that scales to three pods, stops them and scales again. Takes about 10 minutes and requires root.
#
#   apt-get install --no-install-recommends podman buildah runc mmdebstrap iproute2 openssl
#   mvn package -DskipTests -pl dist -am
#   dist/container/try.sh [BASE.tar]
#
# BASE.tar is a root file system with a Java runtime. By default it is built from Debian packages. No image registry is contacted,
# but the build installs Debian packages.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
[ "$(id -u)" = 0 ] || { echo "run this as root: it creates networks and containers" >&2; exit 2; }
compgen -G "$here/../target/matriarch-*.tar.gz" > /dev/null || { echo "no tarball in dist/target: build it first, as above" >&2; exit 2; }

work=$(mktemp -d)
net=mtr$$
podman() { command podman --root "$work/images" --runroot "$work/run" --runtime runc "$@"; }
clean() {
    podman rm --all --force --time 1 > /dev/null 2>&1 || true
    for host in 0 1 2 3; do ip netns delete "$net-$host" 2> /dev/null || true; done
    # Podman's cleanup processes outlive the containers, and mount the directory again.
    within 10 remove_work || remove_work
}
remove_work() {
    umount "$work/images/overlay" 2> /dev/null || true
    rm -rf "$work"
}
trap clean EXIT
fail() {
    echo "FAILED  $*"
    for name in $(podman ps --all --format '{{.Names}}'); do podman logs --tail 15 "$name" 2>&1 | sed "s/^/$name: /"; done
    exit 1
}
ok() { echo "ok      $*"; }
# within SECONDS COMMAND...: retries the command until it succeeds.
within() {
    local end=$((SECONDS + $1))
    shift
    until "$@" > /dev/null 2>&1; do
        [ $SECONDS -lt $end ] || return 1
        sleep 0.3
    done
}

# --- the images --------------------------------------------------------------------------------------------------------
base=${1:-}
if [ -z "$base" ]; then
    base=$work/jre.tar
    mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io --include=openjdk-25-jre-headless --dpkgopt='path-exclude=/usr/share/doc/*' trixie "$base"
fi
podman import --quiet --change 'ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' "$base" localhost/jre > /dev/null
build() { podman build --quiet --pull=never --isolation=chroot --network=host "$@" > /dev/null; }
build --build-arg BASE=localhost/jre -f "$here/Dockerfile" -t localhost/matriarch:1 "$here/.."
printf 'FROM localhost/matriarch:1\nENV RELEASE=2\n' > "$work/Dockerfile"
build -f "$work/Dockerfile" -t localhost/matriarch:2 "$work"
ok "built: $(podman image inspect --format '{{.Size}}' localhost/matriarch:1 | awk '{ print int($1 / 1e6) }') MB with the Java runtime"

# A wrapper at the front of PATH stands for a JVM that cannot write a class archive.
cat > "$work/java" << 'END'
#!/bin/sh
case $* in *-Xshare:dump* | *-XX:AOTCacheOutput*) exit 1 ;; esac
PATH=${PATH#/usr/local/sbin:} exec java "$@"
END
chmod 755 "$work/java"
printf 'FROM localhost/jre\nCOPY java /usr/local/sbin/\n' > "$work/Dockerfile"
build -f "$work/Dockerfile" -t localhost/no-archive "$work"
build --build-arg BASE=localhost/no-archive -f "$here/Dockerfile" -t localhost/matriarch:slow "$here/.." 2> "$work/build.log" ||
    fail "no image with a JVM that writes no class archive: $(cat "$work/build.log")"
grep -q 'without a class archive' "$work/build.log" || fail "the build does not report the missing class archive"
ok "built with a JVM that writes no class archive"

# --- networks: host 0 is the switch and the clients', 1 to 3 are the servers' --------------------------------------------
ip netns add "$net-0"
ip -n "$net-0" link add name switch type bridge
ip -n "$net-0" address add 10.99.0.10/24 dev switch
ip -n "$net-0" link set switch up
for i in 1 2 3; do
    ip netns add "$net-$i"
    ip -n "$net-$i" link add name eth0 type veth peer name "port$i" netns "$net-0"
    ip -n "$net-0" link set "port$i" master switch up
    ip -n "$net-$i" address add "10.99.0.$i/24" dev eth0
    ip -n "$net-$i" link set lo up
    ip -n "$net-$i" link set eth0 up
done

# run HOST NAME [OPTION...] IMAGE [COMMAND...]. podman's default ulimits exceed what a container in a virtual machine may request.
run() {
    local host=$1 name=$2
    shift 2
    podman run --pull=never --ulimit nofile=20000:20000 --ulimit nproc=30000:30000 --network "ns:/run/netns/$net-$host" \
        --add-host zoo1:10.99.0.1 --add-host zoo2:10.99.0.2 --add-host zoo3:10.99.0.3 \
        --add-host zk-0:10.99.0.1 --add-host zk-1:10.99.0.2 --add-host zk-2:10.99.0.3 --name "$name" --hostname "$name" "$@"
}

# --- one server, as the official image's documentation starts it ---------------------------------------------------------
mkdir "$work/alone" "$work/alone.log"
run 1 zoo1 -d -v "$work/alone:/data" -v "$work/alone.log:/datalog" --entrypoint bash localhost/matriarch:1 \
    -c 'exec /docker-entrypoint.sh zkServer.sh start-foreground' > /dev/null
within 60 podman exec zoo1 serves || fail "one server without any setting does not serve"
podman exec zoo1 sh -c 'echo srvr | nc -w 2 localhost 2181 | grep -q Mode && nc -z localhost 2181' || fail "health checks with nc fail"
podman exec zoo1 sh -c 'wget -qO- localhost:8080/commands/ruok | grep -q "error. : null"' || fail "a health check with wget fails"
podman exec zoo1 zkCli.sh create /kept yes > /dev/null 2>&1 || fail "zkCli.sh in the container cannot write"
podman exec zoo1 bin/zkServer.sh status 2>&1 | grep -q 'Mode: standalone' || fail "zkServer.sh status does not report the mode"
[ "$(stat -c %u "$work/alone/version-2")" = 1000 ] || fail "the server does not run as user 1000"
podman stop --time 20 zoo1 > /dev/null
[ "$(podman inspect --format '{{.State.ExitCode}}' zoo1)" = 143 ] || fail "did not exit on SIGTERM"
podman rm zoo1 > /dev/null
install -d -o 1000 "$work/conf"
run 1 zoo1 -d --user 1000 --read-only --cap-drop=ALL -v "$work/conf:/conf" -v "$work/alone:/data" -v "$work/alone.log:/datalog" \
    localhost/matriarch:slow > /dev/null
within 60 podman exec zoo1 serves || fail "does not serve as user 1000 with a read-only root"
podman exec zoo1 zkCli.sh get /kept 2>&1 | grep -q yes || fail "another image does not find the data"
podman rm --force --time 10 zoo1 > /dev/null
ok "one server: user 1000, scripts, graceful stop; the next image finds the data"

# refuses TEXT OPTION...: succeeds if the container exits with $expected, by default 2, and prints TEXT.
refuses() {
    local text=$1 code=0
    shift
    run 1 zoo1 --rm --timeout 30 "$@" localhost/matriarch:1 > "$work/refusal" 2>&1 || code=$?
    [ $code = "${expected:-2}" ] && grep -q "$text" "$work/refusal"
}
refuses authProvider.sasl -e ZOO_ENABLE_AUTH=yes || fail "ignores Bitnami's authentication: $(cat "$work/refusal")"
refuses ZOO_DATA_DIR -v "$work/alone:/bitnami/zookeeper/data" || fail "ignores Bitnami's volume: $(cat "$work/refusal")"
ok "the Bitnami image's variables and volume stop the start"
expected=10 refuses dataLogDir -v "$work/alone:/data" || fail "starts without its log volume: $(cat "$work/refusal")"
ok "a missing log volume stops the start"

# --- TLS and logins, with files as the chart takes them from its secrets ---------------------------------------------------------
mkdir "$work/tls"
openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=zoo1 -addext subjectAltName=DNS:zoo1 -keyout "$work/key" -out "$work/tls/ca.crt" 2> /dev/null
cat "$work/key" "$work/tls/ca.crt" > "$work/tls/tls-combined.pem"
module=org.apache.zookeeper.server.auth.DigestLoginModule
cat > "$work/tls/jaas.conf" << END
Server { $module required user_ann="secret"; };
Client { $module required username="ann" password="secret"; };
END
cat > "$work/tls/client.properties" << END
zookeeper.client.secure=true
zookeeper.ssl.trustStore.location=/tls/ca.crt
zookeeper.ssl.trustStore.type=PEM
zookeeper.ssl.keyStore.location=/tls/tls-combined.pem
java.security.auth.login.config=/tls/jaas.conf
zookeeper.fips-mode=false
END
secured='secureClientPort=2281 ssl.keyStore.location=/tls/tls-combined.pem ssl.trustStore.location=/tls/ca.crt ssl.trustStore.type=PEM'
run 1 zoo1 -d -v "$work/tls:/tls:ro" -e JVMFLAGS=-Djava.security.auth.login.config=/tls/jaas.conf -e ZOO_SERVERS='server.1=zoo1:2888:3888' \
    -e ZOO_CFG_EXTRA="$secured authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider" localhost/matriarch:1 > /dev/null
within 60 podman exec zoo1 serves || fail "one server for TLS only does not serve"
who=$(podman exec zoo1 matriarch shell --servers zoo1:2281 --client-configuration /tls/client.properties whoami 2>&1) || fail "no client over TLS: $who"
[[ $who == *'sasl: ann'* && $who == *'x509: CN=zoo1'* ]] || fail "a client with password and certificate is $who"
podman rm --force --time 10 zoo1 > /dev/null
ok "TLS without a plaintext port, and SASL authentication"

# --- three, by the official image's variables ---------------------------------------------------------------------------
servers='server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181'
start() {
    mkdir -p "$work/data$1" "$work/log$1"
    run "$1" "zoo$1" -d -e ZOO_MY_ID="$1" -e ZOO_SERVERS="$servers" -e ZOO_4LW_COMMANDS_WHITELIST='srvr,mntr,conf,jrnl' \
        -e ZOO_CFG_EXTRA='snapCount=50000 minSessionTimeout=2000' -v "$work/data$1:/data" -v "$work/log$1:/datalog" \
        "localhost/matriarch:$2" > /dev/null
}
serves() { podman exec "zoo$1" serves; }
leader() { for i in 1 2 3; do podman exec "zoo$i" zkServer.sh status 2> /dev/null | grep -q 'Mode: leader' && echo "$i" && return; done; }
for i in 1 2 3; do start "$i" 1; done
for i in 1 2 3; do within 60 serves "$i" || fail "server $i of three does not serve"; done
ok "three servers, by ZOO_MY_ID and ZOO_SERVERS"

# A client writes continuously, and opens a new session when a write fails. At the end, every acknowledged write must exist.
shell=(zkCli.sh -server 'zoo1:2181,zoo2:2181,zoo3:2181')
run 0 clients -d --entrypoint sleep localhost/matriarch:1 infinity > /dev/null
podman exec clients "${shell[@]}" create /w x > /dev/null 2>&1
podman exec clients bash -c 'while [ ! -e /tmp/enough ]; do
    while [ ! -e /tmp/enough ]; do echo "create -s /w/x x" && sleep 0.05 || break; done | "$@"
done' writer "${shell[@]}" > /dev/null 2> "$work/written" &
writer=$!
written() { grep -c '^Created /w/x' "$work/written" || true; }
# goes_on WHAT: waits until 20 more writes succeed.
goes_on() {
    local before
    before=$(written)
    for _ in $(seq 300); do
        [ "$(written)" -lt $((before + 20)) ] || return 0
        sleep 0.1
    done
    fail "no more writes after $1"
}
goes_on "the start"

first=$(leader)
podman kill --signal KILL "zoo$first" > /dev/null
goes_on "the loss of server $first, which led"
podman start "zoo$first" > /dev/null
within 60 serves "$first" || fail "server $first does not come back"
ok "the loss of the leader, server $first"

for i in 1 2 3; do
    podman stop --time 20 "zoo$i" > /dev/null
    podman rm "zoo$i" > /dev/null
    start "$i" 2
    within 60 serves "$i" || fail "server $i does not serve with the other image"
    goes_on "the change of server $i"
done
podman exec clients touch /tmp/enough
wait "$writer" || true
podman exec clients "${shell[@]}" ls /w 2> /dev/null | tr -d '[] ' | tr , '\n' | grep '^x' | sort > "$work/there"
sed -n 's#^Created /w/##p' "$work/written" | sort > "$work/told"
lost=$(comm -23 "$work/told" "$work/there" | wc -l)
[ "$lost" = 0 ] || fail "$lost of $(wc -l < "$work/told") acknowledged writes are gone"
ok "all three changed to another image, one by one: $(wc -l < "$work/told") writes acknowledged, all there"
for name in zoo1 zoo2 zoo3 clients; do podman rm --force --time 5 "$name" > /dev/null 2>&1; done

# --- from one server to three, as pods of a StatefulSet ---------------------------------------------------------------------
# configure ORDINAL COUNT: writes the chart's zoo.cfg for COUNT servers.
configure() {
    local other
    mkdir -p "$work/pod$1/conf" "$work/pod$1/data"
    chown 1000 "$work/pod$1/data"
    {
        sed -n '/^  zoo.cfg: |/,/^---/{s/^    //p}' "$here/../kubernetes/matriarch.yaml" | grep -v '^server\.'
        for ((other = 0; other < $2; other++)); do echo "server.$((other + 1))=zk-$other:2888:3888"; done
    } > "$work/pod$1/conf/zoo.cfg"
}
# pod ORDINAL NAME [OPTION...] [COMMAND...]
pod() {
    local ordinal=$1
    shift
    run $((ordinal + 1)) "zk-$ordinal" --user 1000 --read-only -e ZOO_MY_ID=ordinal -v "$work/pod$ordinal/conf:/conf:ro" \
        -v "$work/pod$ordinal/data:/data" "$@"
}
# Runs the chart's init container.
may_join() {
    pod "$1" -d localhost/matriarch:1 may-join 1 > /dev/null
    within 20 has_ended "$1"
}
has_ended() { [ "$(podman inspect --format '{{.State.Status}} {{.State.ExitCode}}' "zk-$1")" = 'exited 0' ]; }
forget() { podman rm --force --time 10 "zk-$1" > /dev/null; }
start_pod() { pod "$1" -d localhost/matriarch:1 > /dev/null; }
pod_serves() { podman exec "zk-$1" serves; }
# add ORDINAL COUNT: a new pod, empty, with a list of COUNT servers.
add() {
    configure "$1" "$2"
    may_join "$1" || return 1
    forget "$1"
    start_pod "$1"
}
# probe ORDINAL PATH: prints the HTTP status that the chart's probe would receive.
probe() {
    # shellcheck disable=SC2016
    podman exec "zk-$1" bash -c 'exec 3<> /dev/tcp/127.0.0.1/8080 && printf "GET $0 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n" >&3 &&
        read -r _ code _ <&3 && echo "$code"' "$2"
}
write() { podman exec zk-0 zkCli.sh create "/$1" x > /dev/null 2>&1; }

add 0 1 || fail "the first pod is not allowed to start"
within 60 pod_serves 0 || fail "the first pod does not serve"
write one || fail "the first pod rejects writes"
[ "$(probe 0 /livez) $(probe 0 /readyz)" = '200 200' ] || fail "the first pod is not alive and ready"

# Add two pods at once. The second must wait, so that they cannot outvote the original pod while it restarts.
add 1 3 || fail "the second pod may not join the first"
if add 2 3; then fail "two empty servers may join at once"; fi
podman logs zk-2 2>&1 | grep -q 'add one server at a time' || fail "a pod that waits does not say why"
podman stop --time 10 zk-0 > /dev/null
sleep 5
! pod_serves 1 || fail "a server that joined keeps serving without the one that has the data"
[ "$(probe 1 /livez) $(probe 1 /readyz)" = '200 503' ] || fail "a server without a majority is not alive, or ready"
podman start zk-0 > /dev/null
for ordinal in 1 2; do forget $ordinal && rm -r "$work/pod$ordinal"; done

within 60 pod_serves 0 || fail "the first pod does not come back"
for count in 2 3; do
    add $((count - 1)) $count || fail "pod $count may not join"
    # Restart the other pods with the new server list, in descending order, each after the previous one is serving.
    within 60 pod_serves $((count - 1)) || fail "pod $count does not serve"
    for ((ordinal = count - 2; ordinal >= 0; ordinal--)); do
        configure $ordinal $count
        podman restart --time 20 "zk-$ordinal" > /dev/null
        within 60 pod_serves $ordinal || fail "zk-$ordinal does not serve with $count in its list"
    done
    write "with-$count" || fail "$count pods reject writes"
done
found=$(podman exec zk-2 zkCli.sh -server zk-2:2181 ls / 2> /dev/null | tail -n 1)
[ "$found" = '[one, with-2, with-3, zookeeper]' ] || fail "the third pod has $found"
ok "from one pod to three without a loss; two at once have to wait"

# --- the chart's preStop hook, and volumes that survive a scale-down --------------------------------------------------------
podman exec zk-2 may-stop 5 || fail "a pod may not stop although the others are serving"
podman stop --time 20 zk-0 > /dev/null
within 60 pod_serves 2 || fail "two of three pods do not serve"
podman exec zk-2 may-stop 120 /proc/1/fd/1 > /dev/null &
hook=$!
has_logged() { [[ $(podman logs "zk-$1" 2>&1) == *"$2"* ]]; }
within 30 has_logged 2 'the quorum needs it' || fail "a pod that may not stop does not log why"
kill -0 $hook || fail "a pod may stop although the quorum needs it"
podman start zk-0 > /dev/null
wait $hook || fail "a pod may not stop after the missing one is back"
ok "a pod that the quorum needs stops only after the missing one is back"

for ordinal in 2 1 0; do forget $ordinal; done
configure 0 1
start_pod 0
within 60 pod_serves 0 || fail "the first pod does not serve after the scale-down"
write alone || fail "the first pod rejects writes after the scale-down"
add 1 3 || fail "the second pod may not join again"
if add 2 3; then fail "two servers with old volumes may join at once"; fi
configure 0 3
podman restart --time 20 zk-0 > /dev/null
within 60 has_ended 2 || fail "the third pod may not join after the first has restarted"
forget 2
start_pod 2
within 60 pod_serves 2 || fail "the third pod does not serve with its old volume"
podman exec zk-2 zkCli.sh -server zk-2:2181 get /alone > /dev/null 2>&1 || fail "a write from after the scale-down is gone"
ok "pods with volumes from before a scale-down join one at a time, without a loss"
