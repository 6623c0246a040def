# Closes the session of the parent process (the owner) when it dies. Standard input is a pipe whose other end the owner holds.
# The kernel closes that end when the owner exits for any reason. An owner that is paused, swapped out or cut off from the network
# keeps it open. Input lines; others are ignored:
#   will TIMEOUT SESSION PASSWORD HOST:PORT...   replaces the previous will. Milliseconds; 16 and 32 hexadecimal digits
#   will-tls ...                                 the same for servers with TLS; needs an executor
#   executor COMMAND                             a shell command that closes the session with TLS or credentials; gets no reply
#   void                                         revokes the will
# The reply is the first word, or an error. The password is sent only over the pipe, because arguments and environments are visible.
trap '' HUP INT QUIT TERM TSTP PIPE
set -f

# Succeeds if the owner has received SIGKILL, from kill -9 or the OOM killer. No thread and no exec can survive that.
# This is a shortcut: checking every thread of a JVM takes 5 ms.
is_owner_killed() {
    while read -r word value; do
        case $word in
            ShdPnd:) [ $((0x${value#?????????????} / 256 % 2)) -eq 1 ] && return 0 || return 1 ;;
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

# Under setpriv --pdeathsig, the kernel signals this shell as soon as its parent thread exits, alone or with the owner.
# The pipe closes only after the owner's memory has been freed, which takes 10 ms per 100 MB. Input that is still in the pipe
# is read afterward.
end_with_owner() {
    looks=0
    while [ -n "$frames" ] && [ "$looks" -lt 50 ]; do
        if is_owner_killed || has_owner_begun_to_end; then
            dying=$owner
            carry_out_will
            dying=
            frames=
        fi
        looks=$((looks + 1))
    done
}
trap end_with_owner USR1

look_at_owner
started=$born
while read -r word arguments; do
    case $word in
        will | will-tls) kind=$word && answer_will $arguments ;;
        executor) executor=$arguments ;;
        void) frames= && echo void ;;
    esac
done
[ -n "$frames" ] || exit 0
look_at_owner
[ -n "$born" ] && [ "$born" = "$started" ] || carry_out_will
