#!/bin/bash
# suites.sh FUNCTION [ARGUMENT...]: the commands of parts.txt. bin/release-check runs this script in the root of its checkout.
# Each suite names its prerequisites, calls "ready", builds what it needs, and runs its tests.
#
#   CHECK_OUTPUT    the directory of this attempt, for files that should be kept
#   CHECK_GAPS      a file for lines about what is missing or inconclusive; with any such line, the part fails
#   CHECK_TOOLS     the directory for downloads, which all commits share
#   CHECK_PREPARE   true to stop after the prerequisites
set -euo pipefail
# shellcheck source=tooling/check/parts/needs.sh
. tooling/check/parts/needs.sh

# These would select another build or fewer tests.
unset MATRIARCH MATRIARCH_BUILD CHART TARBALL BRIEF JVMFLAGS SERVER_JVMFLAGS MAVEN_ARGS
PATH=$JAVA_HOME/bin:$PATH:/usr/sbin:/sbin
work=$PWD/target/release-check

logged() {
    echo "+ $*"
    "$@"
}

# Only the part "verify" checks formatting and warnings.
maven() { logged mvn "$1" -pl "$2" -am -Dmatriarch.quick -Dsurefire.failIfNoSpecifiedTests=false "${@:3}"; }
build() { maven package "$1" -DskipTests; }

# Runs a command that exits with 3 if it cannot decide a case.
conclusive() {
    local status=0
    logged "$@" || status=$?
    [ $status = 3 ] || return $status
    gap "some cases are inconclusive; repeat on an idle machine"
}

# Runs a script that is built on Python's unittest, which exits with 0 after skipping tests.
unittest() {
    logged "$@" 2>&1 | tee "$work/unittest.txt"
    if grep -q '^OK (.*skipped' "$work/unittest.txt"; then gap "skipped tests; see the log"; fi
}

# --- JUnit ---------------------------------------------------------------------------------------------------------------
verify() {
    need_namespaces
    need_languages
    need_kazoo
    need_databases
    need gcc shellcheck /usr/include/zookeeper/zookeeper.h=libzookeeper-mt-dev /usr/lib/zookeeper/bin/cli_mt=zookeeper-bin criu
    need nc=netcat-openbsd
    need_prometheus
    has micromamba || gap "requires micromamba in PATH, to download the Python linters"
    ! has criu || criu check || gap "requires a criu that supports this kernel: 'criu check' fails"
    ready anyway
    logged mvn clean verify --fail-at-end "$@"
}

# The tests with @ReleaseTier.
release_tier() {
    need_namespaces
    need gcc zsh fish /usr/lib/rabbitmq/bin/rabbitmq-server=rabbitmq-server
    need_unpacked etcd etcd-server
    need_unpacked etcdctl etcd-client
    ready
    logged mvn verify -Prelease-tier -Dmatriarch.quick --fail-at-end "$@"
}

# unit MODULE CLASSES [OPTION...]: some tests of any tier, with options for a longer run.
unit() {
    ready
    maven package "$1" -Dtest="$2" -Dsurefire.timeout=0 "${@:3}"
}

# Every command as a process, and the runbooks, on an ensemble that is secured in each way.
all_secured() {
    need_kdc
    unit cli SecuredCommandsMatrix,SecuredAccessMatrix,SecuredRunbooksMatrix -Dsecured.processes=true
}

# matrix_classes CLASSES|rest: prints the selection in Failsafe's syntax.
matrix_classes() {
    if [ "$1" != rest ]; then echo "$1"; return; fi
    printf '*Matrix'
    sed -n '/^#/!s/.* | //p' tooling/check/parts/parts.txt | tr ' ' ',' | tr ',' '\n' | sed -n 's/.*Matrix$/,!&/p' | sort -u | tr -d '\n'
}

# faults CLASSES [OPTION...]
faults() {
    ready
    maven verify tooling/compat -Pfaults -Dtest=none -Dit.test="$1" "${@:2}"
}

all_faults() {
    need_namespaces
    need gcc
    faults '*Faults,!GuideFaults' "$@"
}

# first_examples SEED [OPTION...]
first_examples() {
    need_databases
    need gcc
    faults GuideFaults -Pguide-soak -Dguide.seed="$1" -Dguide.logs="$CHECK_OUTPUT" "${@:2}"
}

matrix() {
    if [ "$1" = rest ]; then need_kazoo; fi
    ready
    maven verify tooling/compat -Pmatrix -Dtest=none -Dit.test="$(matrix_classes "$1")" "${@:2}"
}

# dist_matrix CLASSES [OPTION...]: tests of the tarball.
dist_matrix() {
    ready
    maven verify dist -Dtest=none -Dfailsafe.failIfNoSpecifiedTests=false -Dit.test="$1" "${@:2}"
}

# ZooKeeper 3.4 accepts UDP datagrams on all interfaces. Only the test JVM is isolated, so that Maven can still download.
isolated_matrix() {
    need_namespaces
    ready
    mkdir -p "$work/bin"
    cat > "$work/bin/java" << 'END'
#!/bin/sh
# Failsafe has derived JAVA_HOME from the path of this script.
export JAVA_HOME="$REAL_JAVA_HOME"
exec unshare --net sh -c 'ip link set lo up && exec "$JAVA_HOME/bin/java" "$@"' java "$@"
END
    chmod +x "$work/bin/java"
    REAL_JAVA_HOME=$JAVA_HOME matrix "$1" -Djvm="$work/bin/java" "${@:2}"
}

clickhouse() {
    need_node
    download chdb npm install --no-audit --no-fund --prefix . chdb@3.4.0
    ready
    matrix "$1" -Dmatriarch.chdb="$CHECK_TOOLS/chdb"
}

# download_products NAME...
download_products() {
    local name artifact artifacts group version coordinates
    for name in "$@"; do
        case $name in
            kafka) group=org.apache.kafka version=3.9.1 artifacts=(kafka_2.13 kafka-tools) ;;
            solr) group=org.apache.solr version=9.10.1 artifacts=(solr-core solr-test-framework) ;;
            hdfs) group=org.apache.hadoop version=3.4.3 artifacts=(hadoop-common hadoop-hdfs hadoop-hdfs-client) ;;
        esac
        coordinates=()
        for artifact in "${artifacts[@]}"; do coordinates+=("$group" "$artifact" "$version"); done
        download "products/$name" maven_libraries "${coordinates[@]}"
    done
}

# product NAME CLASSES: isolated, because the products accept requests without authentication.
product() {
    isolated_matrix "$2" -Dproduct.name="$1" -Dproduct.libraries="$CHECK_TOOLS/products/$1/lib" -Dsurefire.reportNameSuffix="$1"
}

# all_products FAILOVER_CLASS MIGRATION_CLASS
all_products() {
    download_products kafka solr hdfs
    product kafka "$1,$2"
    product solr "$1,$2"
    product hdfs "$1"
}

isolated_products() {
    download_products kafka solr
    need_namespaces
    ready
    build dist
    cp dist/target/matriarch-*.tar.gz "$work/matriarch.tar.gz"
    isolated_matrix "$1" -Dproducts.directory="$CHECK_TOOLS/products" -Dproducts.tarball="$work/matriarch.tar.gz"
}

# upgrades CLASS SEED COMMIT...: the commits are in order, and only the last one is upgraded while it runs.
upgrades() {
    local release
    need_history
    for release in "${@:3}"; do download "releases/$release" released_build "$release"; done
    ready
    matrix "$1" -Dmatriarch.seed="$2" -Dupgrade.builds="$CHECK_TOOLS/releases" -Dupgrade.releases="${*:3}"
}

bench_matrix() {
    need_languages
    ready
    build dist
    maven verify cli,tooling/bench -Pmatrix -Dtest=none
}

# --- models and generators -------------------------------------------------------------------------------------------------
matriarch() {
    ready
    logged bin/matriarch "$@"
}

spin_model() {
    need gcc
    need_unpacked spin spin
    ready
    logged core/src/spin/check.sh
}

mutation() {
    ready
    logged sim/src/mutation/run.sh "$work" --sample "$1" --mutants 300
    cp "$work/results.tsv" "$CHECK_OUTPUT"
    java tooling/check/src/main/java/io/matriarch/check/KillRate.java "$work/results.tsv"
}

soak() {
    ready
    conclusive bin/matriarch soak "$@" --data-dir "$work"
}

# soaks SEED CANDIDATES RECIPES RECIPES_ON_ZOOKEEPER: the last three are time budgets.
soaks() {
    soak --seed "$1" --for "$2" --story
    soak recipes --seed "$1" --for "$4" --flavor apache
    soak recipes --seed "$1" --for "$3"
}

long_soaks() {
    need_languages
    soak --seed "$1" --for 10m --story --examples python,go,node --processes 6
    soak --seed "$1" --for 10m --story
    soak recipes --seed "$1" --flavor apache
    soak recipes --seed "$1"
}

# endurance [OPTION...]: a year's events on the tarball.
endurance() {
    need setsid=util-linux
    ready
    build dist,tooling/bench
    conclusive bin/matriarch soak endurance --package dist/target/matriarch-*.tar.gz --output "$CHECK_OUTPUT" --data-dir "$work" "$@"
}

# overload SEED COUNT SERVERS...
overload() {
    local servers
    ready
    build tooling/compat
    for servers in "${@:3}"; do work=$work/$servers overload_ensemble "$servers" "$1" "$2"; done
}

# ZooKeeper runs only the seeds in which Matriarch limited a client. The final report judges all results.
overload_ensemble() {
    local script=tooling/compat/src/trial/overload.sh seeds control=()
    mkdir "$work"
    overload_pass matriarch "$1" "$2-$(($2 + $3 - 1))"
    seeds=$(sed -n 's/.* need a control (--seeds \([0-9,]*\))$/\1/p' "$work/matriarch.txt")
    if [ -n "$seeds" ]; then
        # A seed that ZooKeeper fails is not a failure of the part.
        overload_pass zookeeper "$1" "$seeds" | sed -u 's/FAILED/failed/'
        control=(--control "$work/zookeeper/results.jsonl")
    fi
    conclusive $script report --dir "$work/matriarch" "${control[@]}"
}

# A crash has the same exit code as a failed seed, so only the summary shows that all seeds ran.
overload_pass() {
    logged tooling/compat/src/trial/overload.sh "$1" --servers "$2" --seeds "$3" --dir "$work/$1" | tee "$work/$1.txt" || true
    cp "$work/$1/results.jsonl" "$CHECK_OUTPUT/$1-$2.jsonl"
    grep -q '^[0-9]* seeds; highest latency' "$work/$1.txt"
}

# Builds the fault generator, and unpacks the tarball into $work/matriarch.
fault_generator() {
    need_namespaces
    need_tun
    need gcc ss=iproute2 nsenter=util-linux
    ready
    build tooling/compat,dist
    mkdir "$work/matriarch"
    tar -xzf dist/target/matriarch-*.tar.gz -C "$work/matriarch" --strip-components 1
}

# parity SEED TIME: the tarball against ZooKeeper. An inconclusive sequence repeats, alone, the trials that were starved or had no result.
parity() {
    local status=0 starved run=(tooling/compat/src/trial/parity.sh run --matriarch "$work/matriarch/bin/matriarch")
    run+=(--dir "$CHECK_OUTPUT/parity" --shrink-minutes 4)
    fault_generator
    logged "${run[@]}" --seeds "$1+1000" --for "$2" --jobs 2 | tee "$work/parity.txt" || status=$?
    starved=$(sed -n 's/^seed-\([0-9]*\) matriarch INCONCLUSIVE.*/\1/p' "$work/parity.txt" | sort -u | paste -sd,)
    [ $status = 3 ] && [ -n "$starved" ] || return $status
    cp -a "$CHECK_OUTPUT/parity" "$CHECK_OUTPUT/parity-first"
    conclusive "${run[@]}" --seeds "$starved" --jobs 1
}

# verdicts OPTION...: the tarball's reporting commands against the facts.
verdicts() {
    fault_generator
    conclusive tooling/compat/src/trial/verdicts.sh --matriarch "$work/matriarch/bin/matriarch" --dir "$CHECK_OUTPUT/verdicts" "$@"
}

# --- tools and packages ----------------------------------------------------------------------------------------------------
monitoring() {
    need python3
    need_prometheus
    ready
    logged bin/matriarch build
    ln -s "$(command -v prometheus)" "$(command -v promtool)" "$work"
    logged monitoring/try.sh "$work"
}

console() {
    need chromium
    need_node
    ready
    build cli,tooling/harness
    logged node console/src/trial/ensembles.mjs "$CHECK_OUTPUT/screenshots"
}

# packages COMMIT [--all]: COMMIT is the previous release. dist/debian/hosts.sh describes the root file system.
packages() {
    need_namespaces
    need_debootstrap
    need_history
    need systemd-nspawn=systemd-container ssh=openssh-client python3
    download debian-root mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io \
        --include=systemd-sysv,dbus,openssh-server,sudo,iproute2,openjdk-25-jre-headless,default-jre-headless,zookeeperd trixie root.tar
    download "packages/$1" released_packages "$1"
    ready
    build dist/debian
    logged dist/debian/packages.sh "${@:2}" "$CHECK_TOOLS/debian-root/root.tar" "$CHECK_TOOLS/packages/$1/dist"
}

adoption() {
    need setpriv=util-linux
    dist_matrix AdoptionMatrix -Dmatriarch.seed="$1"
}

guide() {
    need_namespaces
    need curl openssl nc=netcat-openbsd
    dist_matrix GuideMatrix
}

container() {
    need_namespaces
    need_debootstrap
    need podman buildah runc openssl
    ready
    build dist
    logged dist/container/try.sh
}

chart() {
    need_namespaces
    need_history
    need bwrap=bubblewrap nc=netcat-openbsd openssl python3
    need_kubernetes
    ready
    build dist
    unittest dist/kubernetes/try.sh
}

packaged_wrappers() {
    need_namespaces
    need python3 pgrep=procps
    download wrappers/debian debian_packages zookeeper zookeeperd python3-kazoo python3-six
    download wrappers/hbase maven_libraries org.apache.hbase hbase-zookeeper 2.6.3
    download wrappers/solr maven_libraries org.apache.solr solr-core 9.8.1
    ready
    build dist
    logged dist/src/trial/wrappers.sh "$CHECK_TOOLS/wrappers" debian kazoo hbase solr
}

upstream_wrappers() {
    need_namespaces
    need pgrep=procps
    need_upstream apache/bin/zkServer.sh "an unpacked binary release of ZooKeeper 3.9"
    need_upstream kafka/libs "an unpacked binary release of Kafka 3"
    need_upstream image/docker-entrypoint.sh "the docker-entrypoint.sh of the official ZooKeeper image"
    ready
    build dist
    logged dist/src/trial/wrappers.sh "$CHECK_TOOLS/upstream" apache image kafka
    logged dist/src/trial/compare.sh "$CHECK_TOOLS/upstream/apache" "$1"
}

libraries() {
    ready
    logged tooling/outside/try-clone.sh
}

publish() {
    need gpg gpg-agent python3 dpkg-deb=dpkg
    need_helm
    ready
    unittest tooling/publish/try.sh
}

rm -rf "$work"
mkdir -p "$work"
need mvn=maven
has mvn || ready
"$@"
