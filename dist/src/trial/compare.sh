#!/bin/bash
# Compares the tarball's zkServer.sh, zkCleanup.sh and toolkits with ZooKeeper's, on generated input:
#   dist/src/trial/compare.sh ZOOKEEPER_HOME [FIRST_SEED [COUNT [TARBALL]]]
# ZOOKEEPER_HOME has bin and lib of ZooKeeper 3.9. Each seed chooses a configuration, variables, a working directory and arguments. The
# comparison covers both streams, exit codes, files and JVM options. "Deliberate" marks the differences that
# docs/reference/packages.md and the headers of the scripts list.
# COUNT is 100 by default.
# Requires root on Linux. Runs with private mount, process and network namespaces.
set -u
if [ "${1:-}" != --inside ]; then
    root=$(realpath -- "$(dirname -- "$0")/../../..")
    apache=$(realpath -e -- "${1:?usage: $0 ZOOKEEPER_HOME [FIRST_SEED [COUNT [TARBALL]]]}/bin/zkServer.sh") || exit 2
    tarball=$(realpath -e -- "${4:-$(echo "$root"/dist/target/matriarch-*.tar.gz)}") || exit 2
    exec unshare --mount --net --pid --fork --mount-proc --kill-child "$0" --inside "${apache%/*/*}" "${2:-1}" "${3:-100}" "$tarball" "$root"
fi
[ $$ = 1 ] || { echo "not in a private process namespace" >&2; exit 2; }
ip link set lo up && mount -t tmpfs tmpfs /mnt || exit 2
first=$3 count=$4
home=/mnt/case/home
mkdir -p /mnt/{zookeeper,matriarch,recorded,jdk/bin}
cp -rL "$2/bin" "$2/lib" /mnt/zookeeper
tar xzf "$5" -C /mnt/matriarch --strip-components=1
cp -r "$6"/storage/src/test/resources/apache-3.9.5/. /mnt/recorded
find /mnt/recorded -type f -exec gunzip {} +
# Records the heap size and the user's properties of each JVM. Deliberate: Matriarch's launcher first asks such a shim for its version.
# A JVM outside the namespace can have the same process ID, and a conflict over its file in /tmp/hsperfdata_root would print a warning.
cat > /mnt/jdk/bin/java << END
#!/bin/bash
[ "\${!#}" = -version ] || printf '%s\n' "\$@" | grep -E '^-Xmx|^-Dtrial|jmxremote.(port|ssl|auth)|rmi|autocreate|^org.apache' |
    sort -s -k1.1,1.7 | xargs >> /mnt/jvms
exec $(command -v java) -XX:TieredStopAtLevel=1 -XX:+PerfDisableSharedMem -Dzookeeper.admin.enableServer=false "\$@"
END
chmod +x /mnt/jdk/bin/java

pick() { local -n chosen=$1; shift $((1 + RANDOM % ($# - 1))); chosen=$1; }
one_in() { [ $((RANDOM % $1)) = 0 ]; }

# --- generators --------------------------------------------------------------------------------------------------------
# variable NAME VALUE...: sometimes sets a variable, in the environment or in one of the two files.
variable() {
    local name=$1 value place
    shift
    one_in 3 || return
    pick value "$@"
    pick place '' '' java.env zookeeper-env.sh
    if [ -z "$place" ]; then variables+=("$name=$value"); else printf '%s=%q\n' "$name" "$value" >> "$conf/$place"; fi
}

installation() {
    local directory indent
    rm -rf /mnt/case
    mkdir -p $home /mnt/case/elsewhere
    cp -al "/mnt/$1"/{bin,lib*} $home
    pick directory $home $home/bin /mnt/case/elsewhere
    cd "$directory" || exit 2
    pick bin $home/bin "$(realpath --relative-to=. $home/bin)"
    # Deliberate: Matriarch uses UTF-8 without a locale too.
    variables=("PATH=$PATH" LC_ALL=C.UTF-8 JAVA_HOME=/mnt/jdk MATRIARCH_CLASSES=none) options=()
    pick conf $home/conf $home/conf $home/etc/zookeeper "/mnt/case/my conf" settings
    mkdir -p "$conf"
    case $conf in "$home"/*) ;; *) if one_in 2; then options=(--config "$conf"); else variables+=("ZOOCFGDIR=$conf"); fi ;; esac
    # Deliberate: the log differs.
    echo '<configuration><root level="OFF"/></configuration>' > "$conf/logback.xml"
    pick file zoo.cfg zoo.cfg other.properties
    [ "$file" = zoo.cfg ] || variables+=("ZOOCFG=$file")
    pick data /mnt/case/data "/mnt/case/my data" data ./data/
    pick log '' '' /mnt/case/txns txns
    pick indent '' '  ' $'\t'
    printf '%s\n' '#dataDir=/old' "${indent}dataDir=$data" ${log:+"${indent}dataLogDir=$log"} initLimit=5 syncLimit=2 > "$conf/$file"
    one_in 2 || variables+=(USER=zk)
    one_in 2 || variables+=(HOSTNAME=zk1)
    variable JVMFLAGS -Dtrial=all '-Xmx200m -Dtrial=all'
    variable SERVER_JVMFLAGS -Dtrial=server -Xmx300m
    variable CLIENT_JVMFLAGS -Dtrial=client
    variable ZK_SERVER_HEAP 128 ''
    variable ZOO_LOG_DIR "/mnt/case/my logs" out
}

client_port() {
    local form client
    pick form plain plain address static dynamic secure none
    pick client 2191 127.0.0.1:2191 0.0.0.0:2191
    case $form in
        plain) echo clientPort=2191 ;;
        address) printf 'clientPortAddress=127.0.0.1\nclientPort=2191\n' ;;
        static | dynamic)
            mkdir -p "$data"
            echo 1 > "$data/myid"
            echo "server.1=127.0.0.1:2888:3888:participant;$client" > /mnt/case/members
            echo standaloneEnabled=false
            if [ "$form" = static ]; then cat /mnt/case/members; else echo dynamicConfigFile=/mnt/case/members; fi
            ;;
        secure) echo secureClientPort=2281 ;;
    esac >> "$conf/$file"
    [ "$form" != secure ] && [ "$form" != none ]
}

server_case() {
    local serves=yes argument command directory job
    client_port || serves=
    variable JMXDISABLE true false false
    variable JMXPORT 9999
    # Deliberate: Matriarch refuses JMXPORT without JMXAUTH.
    variables+=(JMXAUTH=false)
    variable JMXSSL false
    variable JMXLOG4J false
    variable JMXHOSTNAME 127.0.0.1
    variable ZOOPIDFILE /mnt/case/run/zk.pid zk.pid
    pick argument '' '' "$file" "$conf/$file"
    pick command start start foreground status stop version print-cmd uninitialized
    [ -n "$serves" ] || command=status
    # Deliberate: Matriarch creates no database at a relative path.
    for directory in "$data" ${log:+"$log"}; do
        case $command:$directory in start:[!/]* | foreground:[!/]*) mkdir -p "$directory/version-2" ;; esac
    done
    case $command in
        start)
            run zkServer.sh start "$argument"
            await serving
            find /mnt/case \( -name '*.out' -print \) -o \( -name '*.pid' -exec wc -l {} \; \) | sort
            pick command start status restart
            # Deliberate: ZooKeeper's restart forgets --config, splits the file name, and applies ZOOCFG twice.
            [[ $command = restart && (${#options[@]} != 0 || $argument = *' '* || $file != zoo.cfg) ]] && command=status
            run zkServer.sh "$command" "$argument"
            await serving
            run zkServer.sh stop "$argument"
            await stopped
            find /mnt/case -name '*.pid'
            ;;
        foreground)
            env -i "${variables[@]}" "$bin/zkServer.sh" "${options[@]}" start-foreground "$argument" > /mnt/foreground 2>&1 &
            job=$!
            await serving
            cat /mnt/jvms
            run zkServer.sh stop "$argument"
            kill $job
            wait $job
            echo "exit $?"
            cat /mnt/foreground
            find /mnt/case -type d \( -name '*logs' -o -name out -o -name run \) | sort
            ;;
        uninitialized)
            variables+=(ZOO_DATADIR_AUTOCREATE_DISABLE=1)
            [ -z "$log" ] || mkdir -p "$data/version-2"
            pick command start start-foreground restart status
            run zkServer.sh "$command" "$argument"
            ;;
        *) run zkServer.sh "$command" "$argument" ;;
    esac
}

cleanup_case() {
    local source retained form
    mkdir -p "$data/version-2" "${log:-$data}/version-2"
    for source in /mnt/recorded/plain/snapshot.*; do one_in 5 || cp -p "$source" "$data/version-2"; done
    for source in /mnt/recorded/plain/log.*; do one_in 5 || cp -p "$source" "${log:-$data}/version-2"; done
    one_in 4 && : > "$data/version-2/snapshot.ff"
    one_in 10 && rm -r "$data"
    pick retained 3 3 3 4 5 +3 03 2 -1 x 2147483647 2147483648
    pick form plain plain plain joined bare directory other
    case $form in
        plain) run zkCleanup.sh -n "$retained" ;;
        joined) run zkCleanup.sh "-n $retained" ;;
        bare) run zkCleanup.sh "$retained" ;;
        directory) run zkCleanup.sh "${data// /}" -n "$retained" ;;
        other) run zkCleanup.sh -c "$retained" ;;
    esac
    find /mnt/case -path '*/version-2/*' | sort
}

# toolkit_case SCRIPT PREFIX OPTIONS...
toolkit_case() {
    local script=$1 source flags target damage offset=$((30 + RANDOM % 16))
    pick source /mnt/recorded/*/"$2".*
    shift 2
    pick flags "$@"
    pick target "my files" /mnt/case/files @files
    mkdir "$target"
    target=$target/${source##*/}
    cp "$source" "$target"
    pick damage '' '' '' byte tail missing
    case $damage in
        byte) printf X | dd of="$target" bs=1 seek=$offset conv=notrunc status=none ;;
        tail) truncate -s $((RANDOM % 200)) "$target" ;;
        missing) rm "$target" ;;
    esac
    # shellcheck disable=SC2086
    if one_in 12; then run "$script" $flags; else run "$script" $flags "$target"; fi
    find "${target%/*}" -type f -exec cksum {} + | sort
}

# --- observation -------------------------------------------------------------------------------------------------------
serving() { (exec 3<> /dev/tcp/127.0.0.1/2191 && printf srvr >&3 && timeout 5 grep -q Mode <&3) 2> /dev/null; }
stopped() { ! pgrep -x java > /dev/null; }
await() {
    local end=$((SECONDS + 60))
    until "$1"; do
        [ $SECONDS -lt $end ] || { echo "$product is not $1"; return; }
        sleep 0.1
    done
}

run() {
    echo "\$ ${variables[*]:4} $bin/$1 ${options[*]} ${*:2} (in $PWD)"
    : > /mnt/jvms
    timeout --foreground 120 env -i "${variables[@]}" "$bin/$1" "${options[@]}" "${@:2}" > /mnt/out 2> /mnt/err <<< Y
    echo "exit $?"
    # ZooKeeper removes files in directory order.
    [ "$1" != zkCleanup.sh ] || sort -o /mnt/out /mnt/out
    # Deliberate: the version, the command line of print-cmd, and the advice about TLS.
    sed -E 's/process [0-9]+/process PID/; s/"timestamp":[0-9]+//; s/.*(Apache ZooKeeper, version 3).*/\1/; s/.*QuorumPeerMain.*/COMMAND/
        /^ $/d; /^Note: We used/,/zkServer.sh status/d; /^Set the client.s TLS/d; s/^/out: /' /mnt/out
    # Deliberate: a corrupt snapshot is reported. Stack frames depend on the patch release.
    sed '/^\tat /d; /^cannot be read, and does not count/d; s/^/err: /' /mnt/err
    # Deliberate: status omits the server's options. ZooKeeper's restart repeats options.
    case ${2:-} in status | restart) ;; *) cat /mnt/jvms ;; esac
}

failures=0
for ((seed = first; seed < first + count; seed++)); do
    for product in zookeeper matriarch; do
        RANDOM=$((seed * 7919))
        : > /mnt/jvms
        installation $product
        case $((seed % 5)) in
            0 | 1) server_case ;;
            2) cleanup_case ;;
            3) toolkit_case zkTxnLogToolkit.sh log '' -d --dump -v '-r -y' -r -rvy '-c -z 0x20' '--chop --zxid=5' -h -x ;;
            4) toolkit_case zkSnapShotToolkit.sh snapshot '' -d -json '-d -json' -x ;;
        esac > /mnt/$product.txt 2>&1
    done
    if ! diff -a -U 2 -F '^\$' /mnt/{zookeeper,matriarch}.txt > /mnt/difference; then
        echo "seed $seed differs: $(grep -a -m 1 '^\$' /mnt/zookeeper.txt)"
        sed -n '4,30p' /mnt/difference | cut -c 1-200
        failures=$((failures + 1))
    fi
    stopped || { echo "seed $seed left a server running"; exit 1; }
done
echo "$count seeds from $first: $failures differ"
[ $failures = 0 ]
