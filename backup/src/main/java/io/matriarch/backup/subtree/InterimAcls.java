package io.matriarch.backup.subtree;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a writer from locking itself out, and marks its unfinished work.
 *
 * <p>A znode that needs further writes first gets an <em>interim ACL</em>: its own entries, a marker, and if necessary all permissions for
 * the caller. The marker lets a later restore or import finish an interrupted one.
 */
public final class InterimAcls {
    /** The address in the marker, which matches no client. */
    public static final String MARKER_ADDRESS = "0.0.0.0/32";

    private static final Id NOBODY = new Id("ip", MARKER_ADDRESS);

    private static final ACL MARKER = new ACL(Perms.READ, NOBODY);

    /** The permissions of the marker and of the caller in an import of the first release. */
    private static final int FORMER_IMPORT = Perms.READ | Perms.CREATE | Perms.ADMIN;

    private final Set<Id> known = new HashSet<>(Set.of(Ids.ANYONE_ID_UNSAFE));
    private final Caller caller;

    /** Names the caller in an ACL. */
    @FunctionalInterface
    public interface Caller {
        /** Returns an id that matches the session; null if there is none that may be used. */
        @Nullable
        Id id() throws IOException, InterruptedException;
    }

    /** @param identities the ids that are certain to match the caller */
    public InterimAcls(Set<Id> identities, Caller caller) {
        known.addAll(identities);
        this.caller = caller;
    }

    /** Whether {@code acl} is certain to give the caller all of {@code permissions}. */
    boolean grants(List<ACL> acl, int permissions) {
        int granted = acl.stream()
                .filter(entry -> known.contains(entry.getId()))
                .mapToInt(ACL::getPerms)
                .reduce(0, (one, other) -> one | other);
        return (granted & permissions) == permissions;
    }

    /** Returns the interim ACL for {@code acl}; null if that needs an identity that the caller lacks. */
    @Nullable
    List<ACL> interim(List<ACL> acl) throws IOException, InterruptedException {
        List<ACL> interim = new ArrayList<>(acl);
        if (!grants(acl, Perms.ALL)) {
            Id id = caller.id();
            // Other clients can have the same address.
            if (id == null || (id.getScheme().equals("ip") && !isPublic(acl))) {
                return null;
            }
            interim.add(new ACL(Perms.ALL, id));
        }
        interim.add(MARKER);
        return interim;
    }

    private static boolean isPublic(List<ACL> acl) {
        return readers(acl).contains(Ids.ANYONE_ID_UNSAFE);
    }

    /** Whether {@code live} may admit a reader that {@code saved} does not. */
    static boolean hasMoreReaders(List<ACL> live, List<ACL> saved) {
        return !isPublic(saved) && !readers(saved).containsAll(readers(live));
    }

    private static List<Id> readers(List<ACL> acl) {
        return acl.stream()
                .filter(entry -> (entry.getPerms() & Perms.READ) != 0)
                .map(ACL::getId)
                .toList();
    }

    /** Whether {@code live} is an interim ACL for {@code saved}, without an entry that only another client can have added. */
    static boolean isInterim(List<ACL> live, List<ACL> saved) {
        return live.containsAll(saved)
                && (isMarked(live, saved, MARKER, Perms.ALL)
                        || isMarked(live, saved, new ACL(FORMER_IMPORT, NOBODY), FORMER_IMPORT));
    }

    private static boolean isMarked(List<ACL> live, List<ACL> saved, ACL marker, int callerPermissions) {
        return live.contains(marker)
                && !saved.contains(marker)
                && live.stream()
                        .allMatch(entry ->
                                saved.contains(entry) || entry.equals(marker) || entry.getPerms() == callerPermissions);
    }
}
