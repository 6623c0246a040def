package io.matriarch.server.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An error or a warning about a configuration. It holds no secret: {@link Setting#problem} masks the key and the value, and no detail
 * quotes a value that {@link Secrets} masks.
 *
 * @param source the file or variable, as the user named it; empty for a JVM option, and for a configuration that is built in code
 * @param line the line in the file, from 1; 0 if there is none
 * @param key the key, which starts with -D for a JVM option; empty if the problem is about a whole file or line
 * @param value the value; null if the key is not set
 * @param detail what is wrong, and the fix
 */
record Problem(
        Kind kind,
        String source,
        int line,
        String key,
        @Nullable String value,
        String detail) {
    /** The consequence of a problem. */
    enum Kind {
        /** An error that belongs to no restriction. */
        INVALID(null),
        /** An error in the state of a directory, which has its own exit code. */
        DIRECTORY(null),
        DATA_PATH(Restriction.DATA_PATH),
        MEMBERSHIP(Restriction.MEMBERSHIP),
        RECONFIG_DIRECTORY(Restriction.RECONFIG_DIRECTORY),
        PLUGIN(Restriction.PLUGIN),
        IGNORED_SECURITY(Restriction.IGNORED_SECURITY),
        SECURITY_SETUP(Restriction.SECURITY_SETUP),
        /** The server starts without the admin port. */
        ADMIN_PORT_DISABLED(null),
        /** The server starts. */
        WARNING(null);

        /** Set for an error with which ZooKeeper starts. */
        final @Nullable Restriction restriction;

        Kind(@Nullable Restriction restriction) {
            this.restriction = restriction;
        }

        boolean isError() {
            return this != ADMIN_PORT_DISABLED && this != WARNING;
        }
    }

    boolean isAbout(Setting setting) {
        return line == setting.line() && source.equals(setting.file()) && (line > 0 || key.equals(setting.label()));
    }

    /** Formats the problem without its place. */
    String meaning() {
        return Excerpt.ofMessage(detail) + (kind == Kind.ADMIN_PORT_DISABLED ? "; the admin port is disabled" : "");
    }

    /** Formats the problem as one line. */
    String text() {
        String place = source.isEmpty() ? "" : source + (line == 0 ? "" : ":" + line) + ": ";
        String subject = value == null ? key : key + "=" + value;
        return place + (subject.isEmpty() ? "" : subject + ": ") + meaning();
    }

    static List<String> texts(List<Problem> problems) {
        return problems.isEmpty()
                ? List.of()
                : problems.stream().map(Problem::text).toList();
    }
}
