# Shell functions that close the ZooKeeper session of a dead process, so that failover need not wait for the session timeout.
# That process (the owner) starts the shell, which waits on a pipe whose other end only the owner holds.
#
# Needs bash, or a POSIX shell and nc.
owner=$PPID
kind=will # or will-tls
executor=
frames= # one word for each session to close
dying= # the owner's PID while it is known to exist; later, the PID may be reused

# Sets born to the owner's start time, unless it is exiting. Linux only. A live owner may close its end of the pipe,
# for example through exec.
look_at_owner() {
    born=
    { read -r stat < "/proc/$owner/stat"; } 2>/dev/null || return
    # Fields after the command name, which may contain anything: 1 is the state, 7 the flags (4 = exiting), 20 the start time.
    set -- ${stat##*) }
    case $1 in
        Z | X | x) ;;
        *) [ $(($7 / 4 % 2)) -eq 1 ] || born=${20} ;;
    esac
}

# take_will TIMEOUT SESSION PASSWORD HOST:PORT...: sets frames to the requests that resume and close the session, as octal escapes.
take_will() {
    case $#$2$3 in
        *[!0-9a-fA-F]*) return 1 ;;
    esac
    [ $# -ge 4 ] && [ ${#2} -eq 16 ] && [ ${#3} -eq 32 ] && [ "$1" -gt 0 ] || return
    # A connect request of 45 bytes (protocol 0, last zxid 0, timeout, session, password, not read-only), followed by closeSession.
    hex=0000002d000000000000000000000000$(printf %08x "$1")${2}00000010${3}000000000800000001fffffff5
    timeout_seconds=$(($1 / 1000 + 1))
    shift 3
    servers=$*
    octets=
    while [ -n "$hex" ]; do
        rest=${hex#??}
        byte=$((0x${hex%"$rest"}))
        octets="$octets\\$((byte / 64))$((byte / 8 % 8))$((byte % 8))"
        hex=$rest
    done
    frames=$octets # whole at once: the owner may end at any moment
}

# As take_will, and sets reply to "will" or to the reason why the will is rejected.
check_will() {
    frames=
    if [ "$kind" = will-tls ] && [ -z "$executor" ]; then
        reply="TLS needs a second JVM, which cannot load this application's classes: run matriarch witness --context NAME"
    elif [ -z "${BASH_VERSION-}$executor" ] && ! command -v nc >/dev/null; then
        reply="neither bash nor nc is installed"
    elif take_will "$@"; then
        reply=will
    else
        reply="expected a line of the form: will TIMEOUT SESSION PASSWORD HOST:PORT..."
    fi
}

# As check_will, and replies to the owner.
answer_will() {
    check_will "$@"
    echo "$reply"
}

# Opens a pipe on which bash subshells that contact different servers signal the first reply. Waiting on it needs no extra process,
# which would take CPU time from the next leader.
open_reply_pipe() {
    [ -z "${BASH_VERSION-}" ] || eval 'exec 4<> <(:)' 2>/dev/null
}
open_reply_pipe

# Waits for 250 ms. Fails as soon as another subshell has received a reply.
pause() {
    read -r -t 0.25 <&4
    case $? in
        0) echo >&4 && return 1 ;; # for the others, too
        1 | 2) sleep 0.25 || sleep 1 ;; # not bash
    esac
    return 0
} 2>/dev/null

# ask HOST:PORT COMMAND: sends each close request, then runs the command with the connection on descriptor 3. Needs bash.
ask() {
    host=${1%:*}
    host=${host#[}
    for frame in $frames; do
        {
            printf "$frame" >&3
            "$2"
        } 3<> "/dev/tcp/${host%]}/${1##*:}" || return 1
    done
}

# Every reply starts with a zero byte, which ends the read.
is_answered() {
    read -r -t 3 -d '' <&3 && await_end
}

# The server closes the connection after the session. Disconnecting earlier could cancel the request.
await_end() {
    read -r -t 0.25 -N 1000 <&3
    return 0
}

# The kernel needs a CPU for 10 ms to free the dead owner's memory, so this yields to processes that have work to do.
let_others_go_first() {
    [ -z "$dying" ] || chrt --all-tasks --idle --pid 0 "$dying" >/dev/null
}

# Succeeds when the server has replied, which means that the session is closed.
close_at() {
    if [ -n "${BASH_VERSION-}" ]; then
        ask "$1" is_answered
    else
        host=${1%:*}
        host=${host#[}
        for frame in $frames; do
            [ -n "$({ printf "$frame"; sleep 2; } | nc "${host%]}" "${1##*:}" | head -c 1 | tr '\0' x)" ] || return 1
        done
    fi
}

# Tries each server until one replies or the session has expired. Some servers may be down or have no leader.
close_everywhere() {
    for server in $servers; do
        (
            tries=0
            while [ "$tries" -lt $((4 * timeout_seconds)) ]; do
                if close_at "$server"; then
                    echo >&4
                    break
                fi
                pause || break
                tries=$((tries + 1))
            done
        ) &
    done
    wait
}

# The first reachable server gets a head start, because servers that take the session from each other delay the failover.
# The others are contacted in the background, because connecting to an unreachable host can take minutes to fail.
close_in_plaintext() {
    if [ -n "${BASH_VERSION-}" ]; then
        { let_others_go_first; pause && close_everywhere; } &
        for server in $servers; do
            ask "$server" await_end && break
        done
        wait
    else
        close_everywhere
    fi
} 2>/dev/null

# The shell is faster than the executor, but cannot tell whether the servers require authentication, so both try.
carry_out_will() {
    [ -z "$executor" ] || { eval "$executor" >/dev/null 2>&1 & }
    [ "$kind" = will-tls ] || close_in_plaintext
    wait
}
