# Closes the sessions of the parent process (the owner) when it dies. Standard input is a pipe whose other end the owner holds.
# The kernel closes that end when the owner exits for any reason. An owner that is paused, swapped out or cut off from the network
# keeps it open. Input lines; others are ignored:
#   executor COMMAND                             a shell command that reads logins, and closes their sessions with TLS or credentials
#   slot NUMBER                                  selects the slot for the next lines. Each session has one, counted from 0
#   login TEXT                                   the executor's input for the next will
#   will TIMEOUT SESSION PASSWORD HOST:PORT...   replaces the slot's will. Milliseconds; 16 and 32 hexadecimal digits
#   will-tls ...                                 the same for servers with TLS; needs a login
#   void                                         revokes the slot's will
# Only a will gets a reply: "will", or an error. Secrets are sent only over the pipe, because arguments and environments are visible.
trap '' HUP INT QUIT TERM TSTP PIPE
set -f
slot=0
slots=1
login=
command= # starts the executor
longest=0 # the longest session timeout, in seconds

# Stores the current will in the current slot.
store() {
    [ -n "$frames" ] || login=
    [ "$kind" = will ] || frames=
    eval "frames_$slot=\$frames servers_$slot=\${servers-} login_$slot=\$login"
    [ "${timeout_seconds-0}" -le "$longest" ] || longest=$timeout_seconds
}

# Succeeds if the owner has received SIGKILL, from kill -9 or the OOM killer. No thread and no exec can survive that.
# This is a shortcut: checking every thread of a JVM takes 5 ms.
is_owner_killed() {
    while read -r field mask; do
        case $field in
            ShdPnd:) [ $((0x${mask#?????????????} / 256 % 2)) -eq 1 ] && return 0 || return 1 ;;
        esac
    done 2>/dev/null < "/proc/$owner/status"
    return 1
}

# Succeeds if every thread of the owner is exiting. Checks twice, because a thread that calls exec takes over the owner's PID
# and survives. Linux only.
has_owner_begun_to_end() {
    for look in first second; do
        is_ending=
        set +f
        for file in /proc/"$owner"/task/*/stat; do
            { read -r thread < "$file"; } 2>/dev/null || continue # the thread has exited
            set -- ${thread##*) }
            is_ending=yes
            [ $(($7 / 4 % 2)) -eq 1 ] || { is_ending= && break; }
        done
        set -f
        [ -n "$is_ending" ] || return 1 # in a trap, a bare return tells what was before it
    done
}

# The kernel forgets who started an orphan. The owner therefore gets two marks, which its descendants inherit through fork and exec:
#  - The soft limit on file locks, which Linux has not enforced since 2.4.25, identifies the owner. It is a 7 followed by six digits
#    for each owner among the process and its ancestors, up to three. Setting it needs prlimit, and sudo or su may reset it.
#  - The bit of coredump_filter for private DAX pages needs no tool, but all owners share it. It decides together with the process
#    group if the limit cannot.
# matriarch elect marks a run of its command with 18 digits in the same limit. That mark is kept, and counts like the process group.
own_limit= # empty if the owner's limit could not be set
own_bit=128 # 0 if the owner's bit could not be set
elders= # PID:START of each descendant that is older than the marks
witness_name=matriarch-will

# Sets name, state, group and since (the start time, in 10 ms) for a PID. Fails if the process has exited.
read_stat() {
    read -r line < "/proc/$1/stat" || return 1
    name=${line%)*}
    name=${name#*(}
    set -- ${line##*) }
    state=$1 group=$3 since=${20}
    [ "$state" != Z ]
}

# Sets java_since and java_thread to the start time and ID of HotSpot's "VM Thread", which starts before any Java code runs.
# Other runtimes get the start of the process.
find_java_start() {
    java_since=$started java_thread=$owner
    set +f
    set -- /proc/"$owner"/task/*
    set -f
    for file; do
        if read_stat "${file#/proc/}" && [ "$name" = "VM Thread" ]; then
            java_since=$since java_thread=${file##*/}
            break
        fi
    done
}

# Succeeds if the PID that read_stat has just read is older than the owner's Java code, as after "helper & exec java". Within one clock
# tick, the order of the IDs decides. A large distance means that they have wrapped around.
predates_java() {
    [ "$since" -lt "$java_since" ] ||
        { [ "$since" -eq "$java_since" ] && [ "$1" -lt "$java_thread" ] && [ $((java_thread - $1)) -lt 1000 ]; }
}

# Sets limit to the owners' mark in the limit of a PID, and run_mark to elect's. Each may be empty. Also sets hard_limit.
read_limit() {
    limit= run_mark=
    while read -r _ first second soft_limit hard_limit _; do
        [ "$first $second" = "file locks" ] || continue
        case ${#soft_limit}:$soft_limit in
            7:7* | 13:7* | 19:7*) limit=$soft_limit ;;
            18:*) run_mark=$soft_limit ;;
        esac
        break
    done < "/proc/$1/limits"
}

set_bit() {
    read -r filter < "/proc/$1/coredump_filter" && echo $((0x$filter | own_bit)) > "/proc/$1/coredump_filter"
}

# Marks the descendants that a PID already has, except for the start script's. The limit of another owner or of elect is kept, because
# that owner's witness or elect relies on it.
mark_children() {
    set +f
    set -- /proc/"$1"/task/*/children
    set -f
    for file; do
        children=
        read -r children < "$file"
        for child in $children; do
            read_stat "$child" || continue
            [ "$name" != "$witness_name" ] && ! predates_java "$child" || continue
            elders="$elders $child:$since"
            read_limit "$child"
            if [ -n "$own_limit" ] && [ -z "$run_mark" ] && [ "${limit:-$inherited}" = "$inherited" ]; then
                prlimit --pid "$child" --locks="$own_limit:"
            fi
            set_bit "$child"
            mark_children "$child"
        done
    done
}

# Marks the owner and its descendants. An owner has several witnesses if it loads the library twice. They must not wait for each
# other, so each takes a name that the others recognize, and drops the marks that it has inherited.
mark_owner() {
    printf %s "$witness_name" > "/proc/$$/comm"
    read_limit $$
    [ -z "$limit" ] || prlimit --pid $$ --locks="$hard_limit:"
    read -r filter < "/proc/$$/coredump_filter" && echo $((0x$filter & ~own_bit)) > "/proc/$$/coredump_filter"
    find_java_start
    read_stat "$owner"
    owner_group=$group
    id=$(((owner * 7919 + started) % 900000 + 100000))
    read_limit "$owner"
    owner_run_mark=$run_mark
    inherited=${limit%"$id"}
    own_limit=${inherited:-7}$id
    [ -z "$run_mark" ] && [ ${#own_limit} -le 19 ] && prlimit --pid "$owner" --locks="$own_limit:" || own_limit=
    set_bit "$owner" || own_bit=0
    mark_children "$owner"
} 2>/dev/null

# Succeeds if this PID is running and was started by the owner or its descendants. Without the limit, it may also succeed for other
# processes of the owner's group or of its run under elect.
is_descendant() {
    [ "$1" != "$owner" ] && [ "$1" != $$ ] && read_stat "$1" || return 1
    ! predates_java "$1" && [ "$name" != "$witness_name" ] || return 1
    case "$elders " in
        *" $1:$since "*) return 0 ;;
    esac
    read_limit "$1"
    if [ -n "$own_limit" ]; then
        case $limit in
            "$own_limit"*) return 0 ;;
            ?*) return 1 ;;
        esac
    fi
    [ "$group" = "$owner_group" ] || [ "${run_mark:-none}" = "$owner_run_mark" ] || return 1
    read -r filter < "/proc/$1/coredump_filter" || return 0
    [ $((0x$filter & own_bit)) -eq "$own_bit" ]
}

# Succeeds if a descendant of the owner is still running. Linux only. A descendant may start another and exit during the search,
# so the search is repeated if the kernel has assigned a PID meanwhile.
has_descendants() {
    [ -n "$started" ] || return 1
    for _ in first second third; do
        read -r before < /proc/loadavg
        set +f
        set -- /proc/[0-9]*
        set -f
        for file; do
            ! is_descendant "${file#/proc/}" || return 0
        done
        read -r after < /proc/loadavg
        [ "${before##* }" != "${after##* }" ] || break
    done
    return 1
} 2>/dev/null

# The owner's locks also protect the work of its child processes, until the sessions expire. Fails if they have expired.
await_descendants() {
    waits=0
    while has_descendants; do
        dying=
        waits=$((waits + 1))
        [ "$waits" -le $((10 * longest)) ] && sleep 0.1 || return 1
    done
    return 0
}

# Closes the sessions in frames in the background. With bash, the job ends soon after one server has replied for all of them.
start_batch() {
    (
        open_reply_pipe
        close_in_plaintext &
        if read -r -t "$longest" line <&4; then
            echo >&4
            sleep 0.25
        else
            wait
        fi
    ) 2>/dev/null &
    jobs="$jobs $!"
    frames= size=0 dying=
}

# Starts a batch for each session, or about 32 batches for many. The sessions of a batch have the same servers.
start_batches() {
    servers=any
    while [ -n "$servers" ]; do
        servers= frames= size=0 slot=0
        while [ "$slot" -lt "$slots" ]; do
            eval "frame=\${frames_$slot-} place=\${servers_$slot-}"
            if [ -n "$frame" ] && [ "${servers:=$place}" = "$place" ]; then
                eval "frames_$slot="
                frames="$frames $frame" size=$((size + 1))
                [ "$size" -le $((slots / 32)) ] || start_batch
            fi
            slot=$((slot + 1))
        done
        [ -z "$frames" ] || start_batch
    done
}

# Starts one executor for all sessions that have a login.
start_executor() {
    logins= slot=0
    while [ "$slot" -lt "$slots" ]; do
        eval "login=\${login_$slot-}"
        logins="$logins${login:+ }$login"
        slot=$((slot + 1))
    done
    [ -n "$logins" ] || return 0
    printf '%s\n' $logins | eval "$command" >/dev/null 2>&1 &
    jobs="$jobs $!"
}

# Closes all sessions and exits. A connection to an unreachable host takes minutes to fail, and a service manager waits for every
# process before a restart. A shell that leads its own process group therefore kills the group, at the latest after the timeout.
carry_out_wills() {
    trap '' USR1
    [ "$longest" -gt 0 ] && await_descendants || exit 0
    jobs= timeout_seconds=$longest
    start_batches
    start_executor
    [ -n "$jobs" ] || exit 0
    ! kill -0 -$$ || { sleep "$longest" && kill -KILL -$$; } &
    wait $jobs
    kill -KILL -$$
    exit 0
} >/dev/null 2>&1

# Under setpriv --pdeathsig, the kernel signals this shell as soon as its parent thread exits, alone or with the owner.
# The pipe closes only after the owner's memory has been freed, which takes 10 ms per 100 MB.
end_with_owner() {
    looks=0
    while [ "$longest" -gt 0 ] && [ "$looks" -lt 50 ]; do
        if is_owner_killed || has_owner_begun_to_end; then
            dying=$owner
            carry_out_wills
        fi
        looks=$((looks + 1))
    done
}
trap end_with_owner USR1

look_at_owner
started=$born
[ -z "$started" ] || mark_owner
while read -r word arguments; do
    case $word in
        executor) command=$arguments ;;
        slot) slot=$arguments login= && { [ "$slot" -lt "$slots" ] || slots=$((slot + 1)); } ;;
        login) login=$arguments ;;
        will | will-tls) kind=$word executor=${login:+$command} && check_will $arguments && store && echo "$reply" ;;
        void) frames= && store ;;
    esac
done
look_at_owner
[ -n "$born" ] && [ "$born" = "$started" ] || carry_out_wills
