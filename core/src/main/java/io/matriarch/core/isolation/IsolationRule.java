package io.matriarch.core.isolation;

import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.ZnodePath;

/**
 * One line of an {@link IsolationPolicy}. The identity comes last, because a certificate's subject can contain spaces. In a path, a space
 * is written as {@code %20} and a percent sign as {@code %25}. Every constructor throws IllegalArgumentException for an invalid value.
 */
public sealed interface IsolationRule {
    Id identity();

    /** Returns the line, without a line feed. */
    String text();

    /** Makes the subtree at {@code path} private, and gives {@code identity} access to it. A subtree can have several owners. */
    record Owner(String path, Id identity) implements IsolationRule {
        public Owner {
            requirePath(path);
            requireIdentity(identity);
        }

        @Override
        public String text() {
            return "private " + escape(path) + " " + textOf(identity);
        }
    }

    /** Lets {@code identity} act as the owners of a private subtree, with {@code permissions}, at and below {@code path}. */
    record Grant(int permissions, String path, Id identity) implements IsolationRule {
        public Grant {
            if (permissions == 0 || (permissions & ~Permission.ALL) != 0) {
                throw new IllegalArgumentException(
                        "a grant needs at least one of the permissions " + Permission.LETTERS);
            }
            requirePath(path);
            requireIdentity(identity);
        }

        @Override
        public String text() {
            return "grant " + Permission.letters(permissions) + " " + escape(path) + " " + textOf(identity);
        }
    }

    /** Gives {@code identity} the rights of the superuser. */
    record Administrator(Id identity) implements IsolationRule {
        public Administrator {
            requireIdentity(identity);
        }

        @Override
        public String text() {
            return "administrator " + textOf(identity);
        }
    }

    /** Lets {@code identity} see the metrics and the connections of all applications, but none of their data. */
    record Monitor(Id identity) implements IsolationRule {
        public Monitor {
            requireIdentity(identity);
        }

        @Override
        public String text() {
            return "monitor " + textOf(identity);
        }
    }

    /**
     * Refuses the clients of {@code identity}.
     *
     * @param upToSeconds only certificates whose validity starts at or before this Unix time are refused; {@link #ALL} for any credentials
     */
    record Revocation(long upToSeconds, Id identity) implements IsolationRule {
        /** Revokes every certificate or password of the identity. */
        public static final long ALL = Long.MAX_VALUE;

        public Revocation {
            requireIdentity(identity);
            if (upToSeconds < 0 || (upToSeconds != ALL && !"x509".equals(identity.scheme()))) {
                throw new IllegalArgumentException("expected 'all', or a Unix time for an x509 identity");
            }
        }

        @Override
        public String text() {
            return "revoked " + (upToSeconds == ALL ? "all" : Long.toString(upToSeconds)) + " " + textOf(identity);
        }
    }

    /** Parses the {@link #text} of a rule. Throws IllegalArgumentException with the reason if it is invalid. */
    static IsolationRule parse(String line) {
        String keyword = line.split("[ \t]+", 2)[0];
        switch (keyword) {
            case "private" -> {
                String[] fields = fields(line, "private PATH SCHEME:ID");
                return new Owner(unescape(fields[1]), identityOf(fields[2]));
            }
            case "grant" -> {
                String[] fields = fields(line, "grant PERMISSIONS PATH SCHEME:ID");
                int permissions = fields[1].matches("[cdrwa]+") ? Permission.bits(fields[1]) : 0;
                return new Grant(permissions, unescape(fields[2]), identityOf(fields[3]));
            }
            case "administrator" -> {
                return new Administrator(identityOf(fields(line, "administrator SCHEME:ID")[1]));
            }
            case "monitor" -> {
                return new Monitor(identityOf(fields(line, "monitor SCHEME:ID")[1]));
            }
            case "revoked" -> {
                String[] fields = fields(line, "revoked all|TIME SCHEME:ID");
                long seconds = fields[1].matches("[0-9]{1,18}") ? Long.parseLong(fields[1]) : -1;
                return new Revocation(fields[1].equals("all") ? Revocation.ALL : seconds, identityOf(fields[2]));
            }
            default -> throw new IllegalArgumentException("expected private, grant, administrator, monitor or revoked");
        }
    }

    private static String[] fields(String line, String form) {
        int count = form.split(" ", -1).length;
        String[] fields = line.split("[ \t]+", count);
        if (fields.length < count) {
            throw new IllegalArgumentException("expected '" + form + "'");
        }
        return fields;
    }

    private static Id identityOf(String text) {
        int colon = text.indexOf(':');
        return colon < 0 ? new Id(text, "") : new Id(text.substring(0, colon), text.substring(colon + 1));
    }

    private static String textOf(Id identity) {
        return identity.scheme() + ":" + identity.id();
    }

    /** A trailing comment or space would become part of the identity, and a revocation would then silently match nobody. */
    private static void requireIdentity(Id identity) {
        String scheme = identity.scheme();
        String id = identity.id();
        if (scheme == null
                || id == null
                || !scheme.matches("[\\w.-]+")
                || id.isEmpty()
                || !id.equals(id.strip())
                || id.contains(" #")
                || id.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("expected an identity such as x509:CN=billing at the end of the line");
        }
    }

    private static void requirePath(String path) {
        String problem = ZnodePath.whyInvalid(path);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        } else if (path.equals("/") || (path + "/").startsWith("/zookeeper/")) {
            throw new IllegalArgumentException("neither / nor /zookeeper can belong to an application");
        }
    }

    private static String escape(String path) {
        return path.replace("%", "%25").replace(" ", "%20");
    }

    private static String unescape(String field) {
        return field.replace("%20", " ").replace("%25", "%");
    }
}
