# shellcheck shell=sh disable=SC2154
# The JVM's environment, for both launchers. Sourcing this file selects the locale and defines exec_jvm.
#
# For commands that start the user's programs, the launcher first saves the output of "export -p" in matriarch_exports.

# The JVM decodes arguments and file names with the locale's character set, and no option overrides that. It falls back to ASCII if
# the locale of any category is not installed. In that case "locale" prints a warning.
needs_utf8_locale() {
    if command -v locale > /dev/null; then
        case $(locale charmap 2>&1) in
            '' | ANSI_X3.4-1968 | *ASCII | *' '*) return 0 ;;
        esac
    else
        case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
            C | POSIX | *.[Uu][Tt][Ff]*) return 0 ;;
        esac
    fi
    return 1
}

is_utf8_locale() {
    [ "$({ LC_ALL=$1 locale charmap; } 2> /dev/null)" = UTF-8 ]
}

if needs_utf8_locale; then
    utf8_locale=C.UTF-8
    if ! is_utf8_locale "$utf8_locale"; then
        for installed in en_US.UTF-8 $(locale -a 2> /dev/null); do
            is_utf8_locale "$installed" && utf8_locale=$installed && break
        done
    fi
    # The class CallerLocale restores LC_ALL for the programs that the JVM starts.
    export MATRIARCH_CALLER_LC_ALL="${LC_ALL+=$LC_ALL}"
    export LC_ALL="$utf8_locale"
    matriarch_exports=${matriarch_exports:+"$matriarch_exports; LC_ALL=$utf8_locale"}
fi

# Replaces this process with the given command line. The launcher has overwritten any exported variable that has the name of one of
# its own, such as "version", so this restores them. The trial in a subshell is for bash, which exits if a variable is read-only.
exec_jvm() {
    if [ -n "$matriarch_exports" ] && (eval "$matriarch_exports") 2> /dev/null; then
        eval "$matriarch_exports" 2> /dev/null
    fi
    exec "$@"
}
