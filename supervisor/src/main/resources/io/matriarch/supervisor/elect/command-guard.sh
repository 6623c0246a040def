# Stops the command of matriarch elect and all its descendants when elect cannot. If elect dies, this script kills them and then closes the
# session, so that the next candidate leads immediately. If elect stalls, it stops them at the last deadline that elect has sent, and leaves
# the session alone. The functions for processes are in command-family.sh, and those for the session in last-will.sh.
#
# Standard input is a pipe that only elect holds open, so it closes when elect dies. Each write starts with an empty line.
# Input lines (unknown lines are ignored):
#   mark MARK     a unique string in the environment or the limits of the next command and its descendants
#   deadline STOP KILL NAME   send the stop signal NAME at the time STOP, and SIGKILL at KILL; the response is the report
#   command PID   the command has started
#   signal NAME PID   send a signal, which the JVM cannot do
#   signaled PID  elect itself asks this process to stop
#   ended         the command and its descendants have exited
#   will ...      as in witness.sh, like "will-tls" and "executor"; "void" is also accepted, but gets no response here
#
# A time is a reading of /proc/uptime in centiseconds. That clock includes a suspension of the machine, and nobody can set it.
# The report is a line of words: "stalled" and "killed" if STOP and KILL have found a process, and "interrupted" if the main one ran.
trap '' HUP INT QUIT TERM TSTP PIPE
# No process that is older than elect belongs to the command. Skipping those keeps the search short on a busy host.
look_at_owner
oldest=${born:-0}
has_alarm=
# A background process gets no standard input, so an alarm reaches the pipe through this copy.
exec 7<&0

forget_command() {
    mark=
    command=
    family=
    signaled=
    stop_at=
    kill_at=
    is_armed=
    report=
}

read_clock() {
    read -r now _ < /proc/uptime
    now=$((${now%.*} * 100 + 1${now#*.} - 100))
}

# Sets "seconds" to the time until the next deadline. It is at most 1, because a timer does not run while the machine is suspended.
plan_wait() {
    read_clock
    left=$((kill_at - now))
    [ -z "$stop_at" ] || [ "$stop_at" -ge "$kill_at" ] || left=$((stop_at - now))
    left=$((left < 1 ? 1 : left > 100 ? 100 : left))
    seconds=$((left / 100)).$((left / 10 % 10))$((left % 10))
}

# Sets "word" and "value" to the next line, and fails at the end of the input. While there is a deadline, "wake TIME" arrives as well. It
# follows every line that was written before TIME, so a guard that was delayed itself does not act on an outdated deadline.
next_line() {
    if [ -n "$is_armed" ] && [ -n "${BASH_VERSION-}" ]; then
        plan_wait
        # A read that times out can lose a character, so this one takes only the empty line.
        read -r -t 0 || read -r -n 1 -t "$seconds" _
        read_clock
        if ! read -r -t 0; then
            word=wake
            value=$now
            return 0
        fi
    elif [ -n "$is_armed" ] && [ -z "$has_alarm" ]; then
        # A POSIX shell has no read with a timeout.
        plan_wait
        has_alarm=yes
        { { sleep "$seconds" || sleep 1; } && read_clock && echo "wake $now" > /proc/self/fd/7; } > /dev/null 2>&1 &
    fi
    read -r word value
}

# Once the stop has begun, it is completed in time, even if the lease turns out to have been renewed.
set_deadline() {
    if [ -z "$report" ]; then
        stop_at=$1
        kill_at=$2
        stop_signal=$3
        is_armed=yes
    elif [ "$2" -lt "$kill_at" ]; then
        kill_at=$2
    fi
    echo "$report"
}

# add_to_report WORD PID...
add_to_report() {
    [ $# -gt 1 ] || return 0
    report="$report $1"
    case "$* " in
        *" ${command:-$2} "*) report="$report interrupted" ;;
    esac
}

# The search comes first, because a process without the mark can be found only while its parent lives.
signal_family() {
    find_family $command
    add_to_report stalled $family
    for one in $family; do
        case "$signaled " in
            *" $one "*) ;;
            *) if [ "$one" = "${command:-$one}" ]; then kill -s "$stop_signal" "$one"; else kill -s TERM "$one"; fi ;;
        esac
    done 2>/dev/null
}

enforce_deadline() {
    if [ -n "$stop_at" ] && [ "$1" -ge "$stop_at" ]; then
        stop_at=
        signal_family
    elif [ -n "$family" ] && [ "$1" -lt "$kill_at" ]; then
        find_family $family # drops the PIDs that could be reused
    fi
    if [ "$1" -ge "$kill_at" ]; then
        is_armed=
        kill_family
        add_to_report killed $found
    fi
}

forget_command
while next_line; do
    case $word in
        wake) has_alarm= && [ -n "$is_armed" ] && enforce_deadline "$value" ;;
        mark) mark=$value ;;
        deadline) set_deadline $value ;;
        command) command=$value && is_armed=${kill_at:+yes} ;; # it may have started after its deadline
        signal) kill -s $value 2>/dev/null ;;
        signaled) signaled="$signaled $value" ;;
        ended) forget_command ;;
        will | will-tls) kind=$word && answer_will $value ;;
        executor) executor=$value ;;
        void) frames= ;;
    esac
done

[ -z "$mark" ] || kill_family
if [ -n "$family" ]; then
    echo "matriarch elect: killed; cannot stop these processes of COMMAND:$family" >&2
elif [ -n "$frames" ]; then
    carry_out_will
fi
