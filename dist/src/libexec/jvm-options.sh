# shellcheck shell=sh disable=SC2034,SC2154
# The JVM options. docs/internals/launcher.md has their measured effects; add none without a measurement.
#
# launcher.sh defines the functions that this file calls and these variables, disables globbing, and then sources this file:
#   libexec     the directory of this file
#   java        the path of the java program, which may be a shim
#   java_home   the JDK that it starts
#   major       its major version, or empty if that is unknown
#   command     the Matriarch command, such as server
#
# This file sets the following variables. The launcher passes them to the JVM before JVMFLAGS, except for on_oom.
#   common, options             lists of options
#   security, on_oom            one option each, which may contain spaces or be empty
#   reads, sharing              the option that names a class archive (empty if none can be used), and the options that go with it
#   archive_kind                the archive that suits the command: server or client
#
# It also defines the function create_archive.

# The launcher checks the options with a newer JVM before it uses them.
newest_tested_java=25

# --- the user's options ------------------------------------------------------------------------------------------------
# The JVM would treat a word that is not an option as the main class, and report only that it cannot find that class.
previous=
for word in ${JVMFLAGS:-}; do
    case $word in
        -* | @*) ;;
        *)
            case $previous in
                --*=*) false ;;
                --* | -cp | -classpath | -p) ;;
                *) false ;;
            esac || fail "invalid JVM option '$word': JVMFLAGS, SERVER_JVMFLAGS and CLIENT_JVMFLAGS are split at spaces;" \
                "remove the space${previous:+ after $previous}, or quote the option in JDK_JAVA_OPTIONS"
            ;;
    esac
    previous=$word
done

# For elect, the JVM's standard variables belong to the command: an agent, a port or a heap size must not apply twice. This JVM keeps
# only the properties that decide how it connects and when a job is due. The class CallerEnvironment restores the variables.
keep_shared_properties() {
    [ -n "$2" ] || return 0
    matriarch_shared='matriarch\.|zookeeper\.|jute\.|javax?\.net\.|sun\.net\.|networkaddress\.|jdk\.(tls|net)\.|user\.timezone'
    matriarch_shared=$matriarch_shared'|(javax?|sun)\.security\.(auth|krb5|jgss|properties)'
    matriarch_kept=$(printf '%s\n' "$2" | grep -oE "([^[:space:]\"']|\"[^\"]*\"|'[^']*')+" | grep -E "^[\"']?-D($matriarch_shared)")
    export "MATRIARCH_CALLER_$1==$2" "$1=$matriarch_kept"
    [ -n "$matriarch_kept" ] || unset "$1"
}
leave_options_to_command() {
    keep_shared_properties JAVA_TOOL_OPTIONS "${JAVA_TOOL_OPTIONS:-}"
    keep_shared_properties JDK_JAVA_OPTIONS "${JDK_JAVA_OPTIONS:-}"
    keep_shared_properties _JAVA_OPTIONS "${_JAVA_OPTIONS:-}"
}
[ "$command" != elect ] || leave_options_to_command

# Collect the options from every source that the JVM reads, in ascending order of precedence.
user_options=
for word in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${JVMFLAGS:-} ${_JAVA_OPTIONS:-}; do
    word=${word#[\"\']}
    word=${word%[\"\']}
    user_options="$user_options $word"
    case $word in
        @*) options_file=${word#@} ;;
        -XX:VMOptionsFile=*) options_file=${word#*=} ;;
        *) continue ;;
    esac
    # Skip pipes, which can be read only once.
    [ ! -f "$options_file" ] || user_options="$user_options $(sed "s/#.*//; s/[\"']//g" "$options_file")"
done

# --- the class archive -------------------------------------------------------------------------------------------------
# The serial collector and the C1 compiler start fastest, and suit commands that finish in seconds.
serial=-XX:+UseSerialGC
c1_only=-XX:TieredStopAtLevel=1

# The AOT cache also stores method profiles from a run under load, so new servers warm up sooner. The cache is valid for one object
# layout; compact headers save memory. Without native access, the JVM prints four warnings when JLine or Netty calls native code.
common="-XX:+UseCompactObjectHeaders --enable-native-access=ALL-UNNAMED"
reads=-XX:AOTCache
archive_log_off=aot=off,cds=off
sharing=-Xlog:$archive_log_off
# The JVM fails to start with two archives, and an archive for another object layout is slower than none.
case $user_options in
    *share* | *Share* | *AOT* | *ZGC* | *CompactObjectHeaders* | *Compressed* | *" @"*) reads= ;;
esac

# The commands that scripts start often, or that run next to every instance of a service, have a small archive of their own.
case $command${MATRIARCH_MAIN:-} in
    elect | shell | sidecar | version) archive_kind=client ;;
    *) archive_kind=server ;;
esac

# Usage: create_archive KIND JAR FILE DIRECTORY. Runs the common startup paths in DIRECTORY, and archives the loaded classes in FILE.
create_archive() { "train_$1" "-XX:AOTCacheOutput=$3" "$2" "$4"; }

# shellcheck disable=SC2086
train_server() {
    without_user_options "$java" -Xmx256m "$1" -Xlog:disable $common \
        -Dzookeeper.root.logger=INFO,CONSOLE,ROLLINGFILE -Dzookeeper.log.dir="$3" \
        -cp "$2" io.matriarch.cli.StartWarmUp "$3"
}

# The variable and the security file make the JVM load the same classes as under a launcher.
# shellcheck disable=SC2086
train_client() {
    without_user_options env MATRIARCH_CALLER_ENVIRONMENT= "$java" -Xmx256m "$1" -Xlog:disable $common \
        "-Djava.security.properties=$libexec/dns.security" -cp "$2" io.matriarch.cli.ClientWarmUp "$3"
}

# --- the collector and the compilers -----------------------------------------------------------------------------------
# The JVM fails to start if two collectors are selected, so keep only the user's choice.
for word in $user_options; do
    case $word in -XX:+Use*GC | -XX:-UseSerialGC | -XX:+AggressiveHeap) serial= ;; esac
done

# Sets heap_mb to the maximum heap size that the user gave, or to nothing if the JVM derives it from the machine's memory.
find_heap_size() {
    heap_mb=
    for word in $user_options; do
        case $word in
            -Xmx*) size=${word#-Xmx} ;;
            -XX:MaxHeapSize=*) size=${word#*=} ;;
            *) continue ;;
        esac
        size=${size#"${size%%[!0]*}"}
        case ${size%[kKmMgGtT]}/$size in
            /* | *[!0-9]*/*) heap_mb= ;;
            *[kK]) heap_mb=$((${size%?} >> 10)) ;;
            *[mM]) heap_mb=${size%?} ;;
            *[gG]) heap_mb=$((${size%?} << 10)) ;;
            *[tT]) heap_mb=$((${size%?} << 20)) ;;
            *) heap_mb=$((size >> 20)) ;;
        esac
    done
}

# Almost all server allocations are short-lived, so a young generation much larger than the CPU caches gains nothing. It also slows
# failover: the kernel frees a killed process's memory (8 ms per 100 MB) before closing its sockets. Only G1 shrinks it when the tree
# needs the room. With other collectors it must stay within a fifth of the heap.
set_generations() {
    find_heap_size
    if [ -n "$heap_mb" ]; then
        generations=-XX:MaxNewSize=$((heap_mb < 480 ? heap_mb / 5 : 96))m
    else
        case $user_options in
            *-XX:+UseSerialGC* | *-XX:+UseParallelGC*) generations=-XX:NewRatio=4 ;;
            *) generations=-XX:MaxNewSize=96m ;;
        esac
    fi
    # In a small container the JVM would select the serial collector, whose full collections pause a server for a second.
    [ -z "$serial" ] || generations="$generations -XX:+UseG1GC"
}

# The server derives its tree limit from the heap. The user's size stays, because a small tree never uses it.
check_heap_size() {
    find_fitting_heap
    [ -n "$heap_mb" ] && [ -n "$memory_limit_mb" ] && [ $((heap_mb + 128)) -gt "$memory_limit_mb" ] || return 0
    [ "$heap_mb" -le "$fitting_heap_mb" ] || say "WARN the heap of $heap_mb MB does not fit the memory limit of $memory_limit_mb MB," \
        "so the kernel can kill the server before it rejects a write; set -Xmx${fitting_heap_mb}m, or raise the limit"
}

set_server_options() {
    set_generations
    check_heap_size
    options="-XX:+ExitOnOutOfMemoryError $generations"
    # The server is alone in this JVM, so it may compare its memory accounting with the live heap.
    options="$options -Dmatriarch.ownsHeap=true"
    # ExitOnOutOfMemoryError alone exits with status 3, which supervisors take to mean an unusable data directory that a restart
    # cannot fix. This option follows JVMFLAGS, so that the user's own OnOutOfMemoryError command runs first.
    # The JVM prints the command, so its comment makes the last line of the log name the cause.
    case " ${JVMFLAGS:-} " in
        *" -XX:-ExitOnOutOfMemoryError "* | *" -XX:+CrashOnOutOfMemoryError "*) ;;
        *) on_oom="-XX:OnOutOfMemoryError=kill -9 %p # the server ran out of memory: increase -Xmx" ;;
    esac
    # Compile the request path early and JDK startup code late. See
    # docs/internals/adr/0010-compilers-for-a-server-that-is-mostly-idle.md.
    options="$options -XX:Tier0InvokeNotifyFreqLog=5 -XX:Tier3InvocationThreshold=32 -XX:Tier3MinInvocationThreshold=32"
    options="$options -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000 -XX:CompileCommand=quiet"
    for later in 'java.lang.*::*,32.0' 'jdk.*::*,32.0' 'sun.invoke.*::*,32.0' 'java.util.*::*,8.0'; do
        options="$options -XX:CompileCommand=CompileThresholdScaling,$later"
    done
    # Only code from C2 uses the CPU's instructions for AES-GCM.
    for sooner in 'GHASH::*' AESCrypt::encryptBlock CounterMode::crypt; do
        options="$options -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.$sooner,0.02"
    done
    # Huge pages are freed faster. Request them only in madvise mode: "never" causes a JVM warning, and "always" needs no flag.
    { read -r huge_pages < /sys/kernel/mm/transparent_hugepage/enabled; } 2> /dev/null || huge_pages=
    case "$huge_pages $user_options" in
        *+UseZGC*) ;; # its heap is shared memory, which has a separate mode
        *"[madvise]"*) options="$options -XX:+UseTransparentHugePages" ;;
    esac
}

on_oom=
# The JVM would print its warnings between a command's results.
warnings_to_stderr="-Xlog:all=off -Xlog:all=warning,$archive_log_off:stderr"
case $command in
    server) set_server_options ;;
    simulate | history) options="$serial $warnings_to_stderr" ;;
    bench | soak) options= ;;
    # Standard output belongs to elect's command. A small young generation keeps these long-running processes small.
    elect | sidecar)
        options="$serial $c1_only -XX:MaxNewSize=1m -XX:InitialRAMPercentage=0 -XX:+ExitOnOutOfMemoryError"
        # The JVM's own cleanup would wake an idle process 4 times a second.
        options="$options -XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=60000"
        options="$options -XX:+DisplayVMOutputToStderr $warnings_to_stderr"
        ;;
    *) options="$serial $c1_only $warnings_to_stderr" ;;
esac
# Most methods of a client run only during its startup, where compiling them costs more than it saves. A higher factor slows TLS.
[ "$archive_kind" != client ] || options="$options -XX:CompileThresholdScaling=4"

# --- the terminal ------------------------------------------------------------------------------------------------------
if [ -t 1 ]; then
    options="$options -Dmatriarch.terminal=true"
    if [ "$command" != server ]; then
        { size=$(stty size <&3 2> /dev/null); } 3>&1
        options="$options -Dmatriarch.columns=${size#* }"
    fi
fi

# --- the DNS cache -----------------------------------------------------------------------------------------------------
# The JDK caches addresses for 30 s and failed lookups for 10 s, so a restarted pod would be dialed at its old address. The JDK reads
# these settings once, at the first lookup. A JMX or Java agent can cause that lookup before the main method runs.
positive_ttl=1
negative_ttl=1
security=-Djava.security.properties=$libexec/dns.security
for word in $user_options; do
    case $word in
        # The networkaddress names are security properties, which the JDK ignores on the command line. The user's intent is clear.
        -Dsun.net.inetaddr.ttl=* | -Dnetworkaddress.cache.ttl=*) positive_ttl=${word#*=} ;;
        -Dsun.net.inetaddr.negative.ttl=* | -Dnetworkaddress.cache.negative.ttl=*) negative_ttl=${word#*=} ;;
        # The JDK reads only one such file.
        -Djava.security.properties=*) security= ;;
    esac
done
# Keep the value in java.security if an administrator has changed it.
case $(grep -s '^[[:space:]]*networkaddress\.cache\.negative\.ttl' "$java_home/conf/security/java.security") in
    '' | networkaddress.cache.negative.ttl=10) ;;
    *) security= ;;
esac
# Security properties take precedence over these system properties.
options="$options -Dsun.net.inetaddr.ttl=$positive_ttl -Dsun.net.inetaddr.negative.ttl=$negative_ttl"
