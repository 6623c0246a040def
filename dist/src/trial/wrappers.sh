#!/bin/bash
# Uses unmodified third-party scripts to start, query and stop servers from the tarball:
#   dist/src/trial/wrappers.sh FOLDER [apache|debian|kazoo|image|kafka|hbase|solr]...
# Tests the named wrappers, or by default all that FOLDER contains:
#   FOLDER/apache   bin and conf of an Apache ZooKeeper
#   FOLDER/debian   Debian's packages zookeeper, zookeeperd, python3-kazoo and python3-six, unpacked there by dpkg-deb -x
#   FOLDER/image    docker-entrypoint.sh of the official ZooKeeper image
#   FOLDER/kafka    bin, config and libs of an Apache Kafka before 4.0
#   FOLDER/hbase    lib with hbase-zookeeper 2 and its dependencies
#   FOLDER/solr     lib with solr-core 9 and its dependencies
# Requires root on Linux. Runs with private process and network namespaces and private /etc, /usr/share, /var and /tmp, and leaves
# no files behind.
set -uo pipefail

# The path that each test requires in FOLDER.
declare -A needs=(
    [apache]=apache/bin/zkServer.sh
    [debian]=debian/etc/init.d/zookeeper
    [kazoo]=debian/usr/lib/python3/dist-packages/kazoo/testing/harness.py
    [image]=image/docker-entrypoint.sh
    [kafka]=kafka/bin/zookeeper-server-start.sh
    [hbase]=hbase/lib
    [solr]=solr/lib
)
if [ "${1:-}" != --inside ]; then
    folder=$(realpath -e -- "${1:?usage: $0 FOLDER}") || exit 2
    cd "$(dirname -- "$0")/../../.." || exit 2
    tarball=$(realpath -e dist/target/matriarch-*.tar.gz) || { echo "build it first: mvn -pl dist -am package" >&2; exit 2; }
    shift
    for name in "$@"; do
        [ -e "$folder/${needs[$name]:-$name}" ] || { echo "cannot test $name: there is no $folder/${needs[$name]:-$name}" >&2; exit 2; }
    done
    [ $# -gt 0 ] || set -- apache debian kazoo image kafka hbase solr
    result=2
    for name in "$@"; do
        if [ ! -e "$folder/${needs[$name]:-$name}" ]; then
            echo "$name: skipped, there is no $folder/${needs[$name]:-$name}"
            continue
        fi
        echo "$name"
        [ $result = 1 ] || result=0
        unshare --mount --net --pid --fork --mount-proc --kill-child dist/src/trial/wrappers.sh --inside "$name" "$folder" "$tarball" ||
            result=1
    done
    exit $result
fi
name=$2
folder=$3
tarball=$4
# Some of these scripts kill processes by name, so no other processes may be visible.
[ $$ = 1 ] || { echo "not in a private process namespace" >&2; exit 2; }

# --- isolation ---------------------------------------------------------------------------------------------------------
export LC_ALL=C HOSTNAME=trial USER=root
unset CLASSPATH JVMFLAGS SERVER_JVMFLAGS CLIENT_JVMFLAGS ZOOCFGDIR ZOO_LOG_DIR
ip link set lo up || exit 2
mount -t tmpfs tmpfs /mnt || exit 2
mkdir /mnt/matriarch /mnt/others
tar xzf "$tarball" -C /mnt/matriarch --strip-components=1
cp -a "$folder/." /mnt/others
cd /mnt/others || exit 2
jar=/mnt/matriarch/lib/matriarch.jar
# cover DIRECTORY: makes writes to the directory private, and adds the files of Debian's packages.
cover() {
    mkdir -p "/mnt/cover$1/upper" "/mnt/cover$1/work" "debian$1"
    mount -t overlay overlay -o "lowerdir=/mnt/others/debian$1:$1,upperdir=/mnt/cover$1/upper,workdir=/mnt/cover$1/work" "$1" || exit 2
}
for directory in /etc /usr/share /var; do cover $directory; done
mount -t tmpfs tmpfs /tmp
mount -t tmpfs tmpfs /run
grep -q ^zookeeper: /etc/passwd || useradd --system --user-group --no-create-home --home-dir /var/lib/zookeeper zookeeper

failures=0
within() { # within SECONDS COMMAND...: retries until it succeeds
    local end=$((SECONDS + $1))
    shift
    until "$@"; do
        [ $SECONDS -lt $end ] || return 1
        sleep 0.5
    done
}
is_mode() { # is_mode PORT MODE: checks the mode in the srvr response
    { exec 3<> "/dev/tcp/127.0.0.1/$1"; } 2> /dev/null || return 1
    printf srvr >&3
    timeout 5 grep -q "Mode: $2" <&3
}
nobody_runs() { ! pgrep -f QuorumPeerMain > /dev/null; }
# step WHAT COMMAND...: prints one result line, and the command's output if it failed
step() {
    local what=$1
    shift
    if "$@" > /tmp/said 2>&1; then
        echo "  ok      $what"
    else
        echo "  FAILED  $what"
        tail -n 15 /tmp/said | sed 's/^/          /'
        failures=$((failures + 1))
    fi
}
# three PORTS...: one leader, two followers
three() {
    local leaders=0 followers=0 port
    for port in "$@"; do
        is_mode "$port" leader && leaders=$((leaders + 1))
        is_mode "$port" follower && followers=$((followers + 1))
    done
    [ $leaders$followers = 12 ]
}
# prints TEXT COMMAND...: the command succeeds and prints the text
prints() { timeout 200 "${@:2}" 2>&1 | tee /tmp/printed && grep -qF -- "$1" /tmp/printed; }
replace_jars() { mkdir -p "$1" && rm -f "$1"/zookeeper-*.jar && ln -s $jar "$1/"; }
members() { printf "server.%s=127.0.0.1:288%s:388%s;127.0.0.1:218%s\n" 1 1 1 1 2 2 2 2 3 3 3 3; }

# --- ZooKeeper's scripts -----------------------------------------------------------------------------------------------
apache() {
    replace_jars apache/lib
    rm -f apache/lib/netty-*.jar
    for i in 1 2 3; do
        mkdir -p "conf$i" "/tmp/data$i"
        cp apache/conf/logback.xml "conf$i/" 2> /dev/null
        { printf 'dataDir=/tmp/data%s\ntickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.serverPort=808%s\n' $i $i; members; } > "conf$i/zoo.cfg"
        echo $i > "/tmp/data$i/myid"
        ZOO_LOG_DIR=/tmp/log$i step "zkServer.sh start, server $i" apache/bin/zkServer.sh --config "$PWD/conf$i" start
    done
    step "one leads, two follow" within 300 three 2181 2182 2183
    step "zkServer.sh status" apache/bin/zkServer.sh --config "$PWD/conf1" status
    step "zkServer.sh version" apache/bin/zkServer.sh version
    step "zkCli.sh" apache/bin/zkCli.sh -server 127.0.0.1:2182 create /apache 1
    ZOOCFGDIR=$PWD/conf1 step "zkCleanup.sh" apache/bin/zkCleanup.sh -n 3
    for i in 1 2 3; do step "zkServer.sh stop, server $i" apache/bin/zkServer.sh --config "$PWD/conf$i" stop; done
    step "all have ended" within 30 nobody_runs
}

# --- Debian's packages -------------------------------------------------------------------------------------------------
debian() {
    ln -sfn conf_example /etc/zookeeper/conf
    cp $jar /usr/share/java/zookeeper.jar
    echo "JAVA=$(command -v java)" >> /etc/zookeeper/conf/environment
    mkdir -p /var/log/zookeeper /var/lib/zookeeper
    chown zookeeper: /var/log/zookeeper /var/lib/zookeeper
    step "/etc/init.d/zookeeper start" /etc/init.d/zookeeper start
    step "it serves" within 120 is_mode 2181 standalone
    step "/etc/init.d/zookeeper status" /etc/init.d/zookeeper status
    step "zkServer.sh status" /usr/share/zookeeper/bin/zkServer.sh status
    step "zkCli.sh" /usr/share/zookeeper/bin/zkCli.sh -server 127.0.0.1:2181 create /debian 1
    step "zkCleanup.sh" /usr/share/zookeeper/bin/zkCleanup.sh -n 3
    step "its log is where log4j.properties has it" grep -q "has started" /var/log/zookeeper/zookeeper.log
    step "/etc/init.d/zookeeper stop" /etc/init.d/zookeeper stop
    step "it has ended" nobody_runs
}

# --- kazoo's test harness, which starts three servers ------------------------------------------------------------------
kazoo() {
    export PYTHONPATH=/mnt/others/debian/usr/lib/python3/dist-packages ZOOKEEPER_CLASSPATH=$jar ZOOKEEPER_VERSION=3.9.5
    step "its harness: servers, a client, a lost connection, an expired session" timeout 400 python3 - << 'END'
import socket
import threading
import time
from kazoo.testing import KazooTestHarness


def serves(server):
    try:
        with socket.create_connection((server.host, server.client_port), 5) as asking:
            asking.sendall(b"srvr")
            return b"Mode:" in asking.makefile("rb").read()
    except OSError:
        return False


class Trial(KazooTestHarness):
    def runTest(self):
        self.cluster.start()
        # The harness gives its first client 15 s, which a busy machine needs to start.
        while not all(serves(server) for server in self.cluster):
            time.sleep(0.5)
        self.setup_zookeeper()
        self.client.create("/a", b"1")
        self.lose_connection(threading.Event)
        assert self.client.get("/a")[0] == b"1"
        self.expire_session(threading.Event)
        assert self.client.get("/a")[0] == b"1"
        self.teardown_zookeeper()


trial = Trial()
try:
    trial.debug()
finally:
    trial.cluster.terminate()
END
    step "all have ended" within 30 nobody_runs
}

# --- the official image's entrypoint, as it runs with --user -----------------------------------------------------------
image() {
    local home=/mnt/matriarch
    export ZOO_TICK_TIME=2000 ZOO_INIT_LIMIT=5 ZOO_SYNC_LIMIT=2 ZOO_AUTOPURGE_PURGEINTERVAL=0 ZOO_AUTOPURGE_SNAPRETAINCOUNT=3
    export ZOO_MAX_CLIENT_CNXNS=60 ZOO_STANDALONE_ENABLED=true ZOO_ADMINSERVER_ENABLED=true PATH=$PATH:$home/bin
    ZOO_SERVERS=$(members | tr '\n' ' ')
    export ZOO_SERVERS
    for i in 1 2 3; do
        export ZOO_MY_ID=$i ZOO_CFG_EXTRA=admin.serverPort=808$i ZOO_CONF_DIR=/tmp/$i/conf ZOOCFGDIR=/tmp/$i/conf
        export ZOO_DATA_DIR=/tmp/$i/data ZOO_DATA_LOG_DIR=/tmp/$i/datalog ZOO_LOG_DIR=/tmp/$i/logs
        mkdir -p "$ZOO_CONF_DIR" "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
        chown -R zookeeper: "/tmp/$i"
        setpriv --reuid=zookeeper --regid=zookeeper --clear-groups \
            image/docker-entrypoint.sh zkServer.sh start-foreground > "/tmp/$i.log" 2>&1 &
    done
    step "one leads, two follow" within 300 three 2181 2182 2183
    step "zkServer.sh status" zkServer.sh status
    step "the console has the log" grep -q "has started" /tmp/1.log
    # shellcheck disable=SC2046
    kill $(jobs -p)
    step "SIGTERM ends all" within 30 nobody_runs
    wait
}

# --- Kafka's scripts ---------------------------------------------------------------------------------------------------
kafka() {
    replace_jars kafka/libs
    step "zookeeper-server-start.sh" kafka/bin/zookeeper-server-start.sh -daemon kafka/config/zookeeper.properties
    step "it serves" within 120 is_mode 2181 standalone
    local json='{"leader":3,"isr":[3,1,2]}'
    step "zookeeper-shell.sh, a script" prints Created kafka/bin/zookeeper-shell.sh 127.0.0.1:2181 <<< "create /state $json"
    step "zookeeper-shell.sh, a command" prints "$json" kafka/bin/zookeeper-shell.sh 127.0.0.1:2181 get /state
    step "kafka-server-start.sh" kafka/bin/kafka-server-start.sh -daemon kafka/config/server.properties \
        --override listeners=PLAINTEXT://127.0.0.1:9092
    step "kafka-topics.sh" prints "Created topic" kafka/bin/kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --create --topic trial
    step "its output has no log lines" test "$(kafka/bin/kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --list)" = trial
    # Kafka renames its log every hour.
    step "the broker logs where log4j.properties says" grep -q "KafkaServer.*started" kafka/logs/server.log*
    step "kafka-configs.sh" prints Completed kafka/bin/kafka-configs.sh --zookeeper 127.0.0.1:2181 --alter --entity-type users \
        --entity-name trial --add-config 'SCRAM-SHA-256=[password=trial]'
    step "zookeeper-server-stop.sh" kafka/bin/zookeeper-server-stop.sh
    step "it has ended" within 30 nobody_runs
}

# --- the classes behind "hbase zookeeper", "hbase zkcli" and zookeepers.sh ---------------------------------------------
hbase() {
    local package=org.apache.hadoop.hbase.zookeeper quorum mode
    local run=(java -cp "/tmp/conf:$jar:hbase/lib/*")
    replace_jars hbase/lib
    mkdir /tmp/conf
    for mode in standalone leader; do
        quorum=(hbase.zookeeper.property.standaloneEnabled "$([ $mode = leader ] && echo false || echo true)")
        {
            echo '<configuration>'
            printf '<property><name>%s</name><value>%s</value></property>\n' hbase.zookeeper.quorum localhost "${quorum[@]}" \
                hbase.zookeeper.property.dataDir "/tmp/$mode" hbase.zookeeper.property.autopurge.purgeInterval 1
            echo '</configuration>'
        } > /tmp/conf/hbase-site.xml
        "${run[@]}" $package.HQuorumPeer > /tmp/hbase.log 2>&1 &
        step "HQuorumPeer, $mode" within 60 is_mode 2181 $mode
        step "it is Matriarch" test -e /tmp/$mode/matriarch.lock
        step "ZKMainServer" prints "[zookeeper]" "${run[@]}" $package.ZKMainServer ls /
        kill $!
        wait
    done
    step "ZKServerTool" prints "ZK host: localhost" "${run[@]}" $package.ZKServerTool
}

# --- the classes behind "solr start -c", "solr zk" and zkcli.sh --------------------------------------------------------
solr() {
    local run=(java -cp "$jar:solr/lib/*" -Dsolr.install.dir=/tmp/solr)
    replace_jars solr/lib
    mkdir /tmp/solr
    printf 'tickTime=2000\ninitLimit=10\nsyncLimit=5\nadmin.enableServer=false\n' > /tmp/solr/zoo.cfg
    cat > /tmp/Embedded.java << 'END'
public class Embedded {
    public static void main(String[] arguments) throws Exception {
        var server = new org.apache.solr.cloud.SolrZkServer("", null, new java.io.File("/tmp/solr/data"), "/tmp/solr", 8983);
        server.parseConfig();
        server.start();
        java.nio.file.Files.readAllBytes(java.nio.file.Path.of("/tmp/stop"));
        server.stop();
    }
}
END
    mkfifo /tmp/stop
    timeout 300 "${run[@]}" /tmp/Embedded.java > /tmp/solr.log 2>&1 &
    step "SolrZkServer" within 60 is_mode 9983 standalone
    step "it is Matriarch" test -e /tmp/solr/data/matriarch.lock
    step "solr zk mkroot" "${run[@]}" org.apache.solr.cli.SolrCLI zk mkroot /trial -z 127.0.0.1:9983
    step "zkcli.sh put" "${run[@]}" org.apache.solr.cloud.ZkCLI -zkhost 127.0.0.1:9983 -cmd put /trial/child 1
    step "solr zk ls" prints child "${run[@]}" org.apache.solr.cli.SolrCLI zk ls /trial -z 127.0.0.1:9983
    timeout 10 tee /tmp/stop < /dev/null
    step "it stops" wait $!
}

"$name"
[ $failures = 0 ]
