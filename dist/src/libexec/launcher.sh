# shellcheck shell=sh disable=SC2034,SC2154
# The code of both launchers: bin/matriarch in a clone of the repository, and bin/matriarch in an installation.
#
# A launcher sources this file with its own arguments, before it assigns a variable whose name does not start with matriarch_. It sets
# libexec (this directory), jar and classes (the directory of the class archives). Then it calls find_java, configure_jvm and start_jvm.

# See environment.sh, which passes this state on to the user's programs.
matriarch_ignored=
[ -z "$matriarch_blocked" ] || matriarch_ignored=$(sed -n 's/^SigIgn:[[:space:]]*//p' /proc/self/status)
case ${1:-} in
    elect | ensemble) matriarch_exports=$(export -p) ;;
    *) matriarch_exports= ;;
esac
# Until elect handles these signals, they would kill it. The JVM cannot handle an ignored SIGHUP.
[ "${1:-}" != elect ] || trap '' USR1 USR2 ALRM

command=${1:-}

say() { printf 'matriarch: %s\n' "$*" >&2; }
fail() {
    say "$*"
    exit 1
}

# Returns whether the arguments only request the help or the version.
wants_help() {
    case ${1:-help} in help | version) return 0 ;; esac
    for word in "$@"; do
        case $word in
            --) return 1 ;; # the remaining arguments belong to another program
            -h | --help | -V | --version) return 0 ;;
        esac
    done
    return 1
}

# Runs an auxiliary JVM. The user's options could conflict with its own, or start an agent that binds a port.
without_user_options() (
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    # A training server must not tell zkServer.sh that the real server has started.
    unset MATRIARCH_STARTED
    exec "$@" < /dev/null
)

# --- Java --------------------------------------------------------------------------------------------------------------
# "matriarch adopt" checks who can modify the java program before it runs it. See exec_jvm.
may_run_java() { [ -z "${MATRIARCH_TRIAL:-}" ]; }

# Sets java to the program to run, java_home to the JDK that it starts, and major to its version. The version is empty if unknown.
find_java() {
    if [ -n "${JAVA_HOME:-}" ]; then
        java=$JAVA_HOME/bin/java
        [ -x "$java" ] || fail "JAVA_HOME is $JAVA_HOME, but $java is not executable; set JAVA_HOME to a Java runtime 25 or later"
    else
        java=$(command -v java) || fail "no java in PATH; install a Java runtime 25 or later, or set JAVA_HOME"
    fi
    java_home=$(readlink -f -- "$java")
    java_home=${java_home%/bin/java}
    major=
    if [ -r "$java_home/release" ]; then
        while IFS='="' read -r key _ value _; do
            [ "$key" != JAVA_VERSION ] || major=$value
        done < "$java_home/release"
    fi
    # A shim, as of asdf or jenv, can select another JDK at each start, so the answer cannot be cached.
    if [ -z "$major" ] && may_run_java; then
        settings=$(without_user_options "$java" -XshowSettings:properties -version 2>&1)
        java_home=$(printf '%s\n' "$settings" | sed -n 's/^ *java\.home = //p')
        major=$(printf '%s\n' "$settings" | sed -n 's/^ *java\.version = //p')
    fi
    major=${major#1.}
    major=${major%%[!0-9]*}
    [ "${major:-25}" -ge 25 ] || fail "$java is Java $major; Matriarch needs 25 or later: set JAVA_HOME to a newer runtime." \
        "For a service, set it in the unit or its file in /etc/default, and for zkServer.sh in java.env next to zoo.cfg."
}

configure_jvm() {
    set -f # do not expand * in JVM options
    # shellcheck source=dist/src/libexec/memory-limit.sh
    . "$libexec/memory-limit.sh"
    # shellcheck source=dist/src/libexec/jvm-options.sh
    . "$libexec/jvm-options.sh"
    # shellcheck source=dist/src/libexec/environment.sh
    . "$libexec/environment.sh"
    # An archive is valid for one JVM and one jar, which its name encodes. The JVM also checks this, and ignores a mismatched archive.
    set -- "$java_home/bin/java" "$jar"
    [ ! -f "$java_home/lib/modules" ] || set -- "$@" "$java_home/lib/modules"
    stem=$({ stat -L -c '%n %s %Y' "$@" || ls -lL "$@"; } 2> /dev/null | cksum)
    stem=classes-${stem%% *}
    [ "$classes" != none ] && [ -n "$major" ] || reads=
}

# Removes the launcher's options that this JVM complains about. It stops at the first fatal one, so this can take several attempts.
# shellcheck disable=SC2086
drop_rejected_options() {
    tried=
    while [ "$tried" != "$reads$options" ] && may_run_java; do
        tried=$reads$options
        complaints=$(without_user_options "$java" ${reads:+"$reads=$archive"} $options -cp "$jar" -version 2>&1)
        case $complaints in *"${reads#-XX:}"*) reads= ;; esac
        kept=
        for word in $options; do
            name=${word#-XX:}
            name=${name#[+-]}
            case $complaints in *"${name%%=*}"*) ;; *) kept="$kept $word" ;; esac
        done
        options=$kept
    done
}

# Usage: start_jvm CLASS_PATH MAIN_CLASS PROPERTY ARGUMENT...
start_jvm() {
    class_path=$1 main=$2 property=$3
    shift 3
    # The server's archive has most classes of the clients too.
    has_archive "$archive_kind" || has_archive server || reads=
    options=" $common ${reads:+$sharing} $options"
    if [ -z "$major" ] || [ "$major" -gt "$newest_tested_java" ]; then
        drop_rejected_options
    fi
    # shellcheck disable=SC2086
    set -- "$java" ${reads:+"$reads=$archive"} $options ${security:+"$security"} ${property:+"$property"} \
        ${ZOO_LOG_DIR:+"-Dzookeeper.log.dir=$ZOO_LOG_DIR"} ${ZOO_LOG_FILE:+"-Dzookeeper.log.file=$ZOO_LOG_FILE"} ${JVMFLAGS:-} \
        ${on_oom:+"$on_oom"} -cp "$class_path" "$main" "$@"
    [ -n "${MATRIARCH_DRY_RUN:-}" ] || exec_jvm "$@"
    for word in "$@"; do
        printf "'%s' " "$(printf '%s' "$word" | sed "s/'/'\\\\''/g")"
    done
    echo
}

# --- the class archives ------------------------------------------------------------------------------------------------
# Usage: has_archive server|client. Sets archive to the file's name, and returns whether it exists.
has_archive() {
    archive=$classes/$stem.aot
    [ "$1" = server ] || archive=$classes/$stem-$1.aot
    [ -r "$archive" ]
}

# Usage: prepare server|client. Creates one archive, or exits.
prepare() {
    [ "$classes" != none ] || { say "MATRIARCH_CLASSES=none disables the class archive of the ${1}s"; return; }
    [ -n "$major" ] || fail "$java does not report its version, so it gets no class archive; set JAVA_HOME to a Java runtime"
    has_archive "$1"
    { mkdir -p "$classes" && [ -w "$classes" ]; } || fail "cannot write to $classes; run this as its owner, or set MATRIARCH_CLASSES"
    # Allow only one process at a time. The lock is a symbolic link to the owner's pid, because creating a link is atomic.
    lock=$archive.lock
    if ! ln -s $$ "$lock" 2> /dev/null; then
        owner=$(readlink "$lock") && kill -0 "$owner" 2> /dev/null && fail "process $owner is already creating the class archive"
        rm -f "$lock"
        ln -s $$ "$lock" || fail "cannot lock $archive"
    fi
    work=$(mktemp -d) || { rm -f "$lock"; fail "cannot create a temporary directory"; }
    trap 'rm -rf "$work" "$archive.new" "$archive.new.config" "$lock"' EXIT
    trap 'exit 1' HUP INT TERM
    # Make the OOM killer choose this process before a server.
    { echo 1000 > /proc/self/oom_score_adj; } 2> /dev/null
    { create_archive "$1" "$jar" "$archive.new" "$work" > "$work/log" 2>&1 && [ -f "$archive.new" ]; } || {
        tail -n 5 "$work/log" >&2
        fail "could not create the class archive; ${1}s will start more slowly"
    }
    # Delete the archives of previous Java runtimes.
    find "$classes" \( -name 'classes-*.jsa' -o -name 'classes-*.aot' -o -name 'classes-*.tried' \) ! -name "${stem}[.-]*" -mtime +7 \
        -exec rm -f {} +
    mv -f "$archive.new" "$archive" || exit
    rm -rf "$work" "$archive.new.config" "$archive.tried" "$lock"
    trap - EXIT
}
