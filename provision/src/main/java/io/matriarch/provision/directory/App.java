package io.matriarch.provision.directory;

import io.matriarch.core.isolation.IsolationRule;
import java.util.List;
import java.util.Locale;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * An application, a named administrator or a monitor.
 *
 * @param path the root of its subtree; null unless the role is {@link Kind#APP}
 * @param installDir the directory of its files on its hosts; null if they stay where they are
 * @param revoked whether the credentials in this directory, or without any all known ones, are revoked; only {@code app add} then issues
 *     new ones
 * @param rules the lines that the ensemble's isolation policy last had for this name
 */
public record App(
        String name,
        Kind role,
        @Nullable String path,
        @Nullable String installDir,
        boolean revoked,
        List<String> rules,
        Share share,
        Custody custody) {
    /** Whether this directory keeps credentials for the name. It records the rules in any case, to apply them again after a restore. */
    public enum Custody {
        OWN,
        /** Another copy of the directory has added the name, or a person has written its rules. */
        FOREIGN,
        /** Nobody does, after {@code app remove}. */
        REMOVED
    }

    /** The roles. */
    public enum Kind {
        APP,
        ADMIN,
        MONITOR;

        /** Returns the value of {@code --role}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The hard limits that the subtree's quota last had.
     *
     * @param revision grows with each change, so that a quota from a backup can be told from a newer one
     */
    public record Share(long maxZnodes, long maxBytes, long revision) {
        /** The value of a limit that is not set, as in ZooKeeper's quotas. */
        public static final long NO_LIMIT = -1;

        public static final Share UNLIMITED = new Share(NO_LIMIT, NO_LIMIT, 0);
    }

    /** Throws IllegalArgumentException if a value is invalid. */
    public App {
        if (!name.matches("[a-z0-9][a-z0-9._-]{0,63}")) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not an application name: expected at most 64 lower-case letters,"
                            + " digits, dots, underscores and hyphens");
        } else if (isReserved(name)) {
            throw new IllegalArgumentException("the name '" + name + "' is reserved; choose another");
        } else if ((role == Kind.APP) == (path == null)) {
            throw new IllegalArgumentException(
                    name + " has the role " + role.word() + ", and only the role app has a subtree (--path)");
        }
        if (path != null) {
            requireOwnable(path);
        }
        Blueprint.requireAbsolute("--install-dir", installDir);
        rules = rules.stream().map(line -> IsolationRule.parse(line).text()).toList();
    }

    /** Describes a name whose credentials this directory keeps. */
    public App(
            String name,
            Kind role,
            @Nullable String path,
            @Nullable String installDir,
            boolean revoked,
            List<String> rules,
            Share share) {
        this(name, role, path, installDir, revoked, rules, share, Custody.OWN);
    }

    /** Returns whether {@code init} has given this name to one of its own identities. */
    public static boolean isReserved(String name) {
        return ClientFiles.RESERVED_NAMES.contains(name);
    }

    private static void requireOwnable(String path) {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--path '" + path + "': " + e.getMessage(), e);
        }
        if (path.matches("/|/zookeeper(/.*)?")) {
            throw new IllegalArgumentException("an application cannot own " + path + "; choose another --path");
        }
    }

    public List<IsolationRule> parsedRules() {
        return rules.stream().map(IsolationRule::parse).toList();
    }

    /** Returns the Unix time up to which certificates are revoked, or -1. */
    public long revokedUpToSeconds() {
        return parsedRules().stream()
                .mapToLong(rule -> rule instanceof IsolationRule.Revocation revocation ? revocation.upToSeconds() : -1)
                .max()
                .orElse(-1);
    }

    /** Adopts the state of the ensemble. */
    public App with(boolean isRevoked, List<IsolationRule> live, Share liveShare) {
        return new App(
                name,
                role,
                path,
                installDir,
                isRevoked,
                live.stream().map(IsolationRule::text).toList(),
                liveShare,
                custody);
    }

    public App with(Custody changed) {
        return new App(name, role, path, installDir, revoked, rules, share, changed);
    }
}
