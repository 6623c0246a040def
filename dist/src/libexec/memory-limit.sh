# shellcheck shell=sh disable=SC2034
# The memory limit of a container or a service, for the launcher and zkEnv.sh. Exceeding it can kill all of its processes.

# Sets memory_limit_mb to the lowest limit of this process's control groups and their ancestors, or to nothing. Starts no program.
find_memory_limit() {
    memory_limit_mb=
    [ -r /proc/self/cgroup ] || return 0
    while IFS=: read -r _ memory_controllers memory_group; do
        case ,$memory_controllers, in
            ,,) memory_root=/sys/fs/cgroup memory_file=memory.max ;;
            *,memory,*) memory_root=/sys/fs/cgroup/memory memory_file=memory.limit_in_bytes ;;
            *) continue ;;
        esac
        # A container can have its own group mounted as the root, although the path is that of the host.
        memory_group=${memory_group%/}/
        while [ -n "$memory_group" ]; do
            memory_group=${memory_group%/*}
            { read -r memory_bytes < "$memory_root$memory_group/$memory_file"; } 2> /dev/null || continue
            # No limit is "max", or a number with 19 digits.
            case $memory_bytes in '' | *[!0-9]* | ???????????????????*) continue ;; esac
            memory_bytes=$((memory_bytes >> 20))
            [ "${memory_limit_mb:-$memory_bytes}" -lt "$memory_bytes" ] || memory_limit_mb=$memory_bytes
        done
    done < /proc/self/cgroup
}

# Sets fitting_heap_mb to the largest heap that is safe under the limit, or to nothing. The JVM itself needs about 128 MB, and a quarter
# of the rest is left for the collector and the network buffers.
find_fitting_heap() {
    find_memory_limit
    fitting_heap_mb=
    [ -z "$memory_limit_mb" ] || fitting_heap_mb=$((memory_limit_mb < 192 ? 48 : (memory_limit_mb - 128) * 3 / 4))
}
