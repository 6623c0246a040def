# Shell functions that find and kill the processes of the command of matriarch elect. They use "command" (its PID), "mark" and "oldest"
# (the earliest start time of a member). They need only a POSIX shell and either /proc (Linux) or ps, because many containers have
# nothing else. If grep is available, they find daemons faster.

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

# Kills the command and its descendants. Sets "found" to the processes that were running, and "family" to the survivors.
kill_family() {
    # Suspend the processes first, so that they do no more work and cannot fork during the search.
    [ -z "$command$family" ] || kill -STOP $command $family 2>/dev/null
    known=
    tries=0
    find_family $command $family
    found=$family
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
}
