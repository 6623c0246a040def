package io.matriarch.backup.subtree;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The decisions about znodes that differ from the source.
 *
 * @param overwrites whether to overwrite other data and ACLs
 * @param overwritesUpTo the highest mzxid of a znode that may be overwritten
 * @param renumbers whether numbered children are items of a queue even where their numbers do not show it
 * @param extras what to do with znodes that the source lacks
 * @param counters which sequence counters to advance
 * @param recreated what is known about znodes that clients created again; null to treat them like any other difference
 * @param isByClient false if the plan only previews a restore of the whole database, which no ACL or ephemeral znode obstructs
 * @param copy saves the present state of each znode that the plan overwrites or deletes; null if no copy is wanted
 */
public record PlanPolicy(
        boolean overwrites,
        long overwritesUpTo,
        boolean renumbers,
        Extras extras,
        Counters counters,
        @Nullable Recreated recreated,
        boolean isByClient,
        @Nullable Copy copy) {
    /** The handling of znodes that the source lacks. */
    public enum Extras {
        /** Lists no children. The paths may then be relative to a chroot. */
        IGNORE,
        KEEP,
        DELETE
    }

    /** The sequence counters to advance. Each step costs the servers a create and a delete. */
    public enum Counters {
        ALL,
        /** Those of znodes with sequential children, and those that take at most {@link #MAX_STEPS}. Any other stops a restore. */
        AUTO,
        NONE;

        public static final long MAX_STEPS = 1_000_000;
    }

    /** The type of an existing znode, which servers do not reveal to clients. */
    public enum Lifetime {
        PERSISTENT,
        /** A container or a TTL znode. */
        TEMPORARY,
        UNKNOWN
    }

    /** The creator of an existing numbered znode, as far as the source's log shows it. */
    public enum Origin {
        /** An application, which gave it the next number of its parent's counter. */
        PRODUCER,
        /** An earlier run. The item that it stands for is already accounted for. */
        RESTORE,
        UNKNOWN
    }

    /** Looks up znodes that are newer than those of the source. */
    @FunctionalInterface
    public interface Recreated {
        Lifetime lifetimeOf(String path, long czxid);

        default Origin originOf(String path, long czxid) {
            return Origin.UNKNOWN;
        }
    }

    /** Receives znodes before they are overwritten or deleted. */
    @FunctionalInterface
    public interface Copy {
        void save(SavedZnode znode) throws IOException;
    }
}
