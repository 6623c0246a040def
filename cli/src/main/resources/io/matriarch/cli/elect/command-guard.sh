# When matriarch elect dies for any reason, this script kills its command and all descendants. It then closes the session, so that
# the next candidate leads immediately. It needs only a POSIX shell and either /proc (Linux) or ps, because many containers have
# nothing else. If grep is available, it finds daemons faster. The session functions are in last-will.sh.
#
# Standard input is a pipe that only elect holds open, so it closes when elect dies. Input lines (unknown lines are ignored):
#   mark MARK     a unique string in the environment or the limits of the next command and its descendants
#   command PID   the command has started
#   signal NAME PID   send a signal, which the JVM cannot do
#   ended         the command and its descendants have exited
#   will ...      as in witness.sh, like "will-tls" and "executor"; "void" is also accepted, but gets no response here
trap '' HUP INT QUIT TERM TSTP PIPE
# No process that is older than elect belongs to the command. Skipping those keeps the search short on a busy host.
look_at_owner
oldest=${born:-0}
mark=
command=
while read -r word value; do
    case $word in
        mark) mark=$value ;;
        command) command=$value ;;
        signal) kill -s $value 2>/dev/null ;;
        ended) mark= && command= ;;
        will | will-tls) kind=$word && answer_will $value ;;
        executor) executor=$value ;;
        void) frames= ;;
    esac
done

# Suspend the processes first, so that they do no more work and cannot fork during the search.
[ -z "$command" ] || kill -STOP "$command" 2>/dev/null

# Sets "living" to PID:PARENT for each running process.
look() {
    living=
    if [ -r /proc/self/stat ]; then
        for file in /proc/[0-9]*/stat; do
            read -r stat < "$file" || continue
            pid=${stat%% *}
            # The state, the parent and the start time follow the name, which may contain any character.
            set -- ${stat##*) }
            [ "$1" = Z ] || [ "${20}" -lt "$oldest" ] || living="$living $pid:$2"
        done 2>/dev/null
    else
        set -- $(ps -A -o pid= -o state= -o ppid=)
        while [ $# -ge 3 ]; do
            case $2 in
                Z*) ;;
                *) living="$living $1:$3" ;;
            esac
            shift 3
        done
    fi
}

# Prints the living processes whose environment or limits contain the mark (Linux only). A daemon leaves the process tree but keeps these.
marked() {
    [ -r /proc/self/environ ] || return
    candidates=
    for one in $living; do
        candidates="$candidates /proc/${one%:*}/environ /proc/${one%:*}/limits"
    done
    if command -v grep >/dev/null; then
        files=$(grep -lsF -e "$mark" /dev/null $candidates)
    else
        files=
        for file in $candidates; do
            # If the process ends meanwhile, read fails without setting the variable.
            while line= && read -r line || [ -n "$line" ]; do
                case $line in
                    *"$mark"*) files="$files $file" && break ;;
                esac
            done < "$file"
        done 2>/dev/null
    fi
    for file in $files; do
        file=${file#/proc/}
        printf '%s ' "${file%/*}"
    done
}

# Sets "family" to the given processes, the marked ones and their descendants, as far as they are running.
find_family() {
    look
    members=" $* $(marked) "
    before=
    while [ "$before" != "$members" ]; do
        before=$members
        for one in $living; do
            case $members in
                *" ${one%:*} "*) ;;
                *" ${one#*:} "*) members="$members${one%:*} " ;;
            esac
        done
    done
    family=
    for one in $living; do
        case $members in
            *" ${one%:*} "*) family="$family ${one%:*}" ;;
        esac
    done
}

known=
tries=0
family=
[ -z "$mark" ] || find_family $command
while [ -n "$family" ] && [ "$tries" -lt 100 ]; do
    if [ "$family" = "$known" ]; then
        kill -KILL $family 2>/dev/null
        tries=$((tries + 1))
        [ "$tries" -lt 3 ] || sleep 0.1 2>/dev/null
    else
        kill -STOP $family 2>/dev/null
    fi
    known=$family
    find_family $command $known
done
if [ -n "$family" ]; then
    echo "matriarch elect: killed; cannot stop these processes of COMMAND:$family" >&2
elif [ -n "$frames" ]; then
    carry_out_will
fi
