package io.matriarch.console.znode;

import io.matriarch.admin.report.Outcome;
import io.matriarch.server.json.Json;
import io.matriarch.wire.ZnodePath;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks digest credentials against ACLs. The servers accept any password, so the only evidence is a znode that treats a session with the
 * credentials differently from one without them.
 */
public final class PasswordCheck {
    /** The access to an ACL, in ascending order. */
    private enum Access {
        DENIED,
        MASKED,
        FULL
    }

    private PasswordCheck() {}

    /** Checks {@code path} and its ancestors. Only {@code path} itself can show that the password is wrong, and the root never does. */
    public static ObjectNode run(ZooKeeper signedIn, ZooKeeper anonymous, String user, String path)
            throws KeeperException, InterruptedException {
        ObjectNode unconfirmed = result(
                Outcome.UNKNOWN,
                "The servers accept any password, and the ACLs up to " + path + " do not confirm this one."
                        + " Open a znode that only " + user + " may read to verify it.");
        for (String at = path; ; at = ZnodePath.parentOrRoot(at)) {
            try {
                List<ACL> acl = aclOrNull(signedIn, at);
                if (access(acl).compareTo(access(aclOrNull(anonymous, at))) > 0) {
                    return result(Outcome.DONE, "The ACL of " + at + " confirms the password.");
                } else if (at.equals(path) && acl == null) {
                    unconfirmed = result(
                            Outcome.UNKNOWN,
                            "These credentials do not give access to " + path
                                    + ". Either the password is wrong, or the ACL does not name " + user + ".");
                } else if (at.equals(path) && !at.equals("/") && acl != null && disproves(acl, user)) {
                    unconfirmed = result(
                            Outcome.NOT_DONE,
                            "The password is wrong. It does not match the entry for " + user + " in the ACL of " + path
                                    + ".");
                }
            } catch (KeeperException.NoNodeException e) {
                // An ancestor may still decide.
            }
            if (at.equals("/")) {
                return unconfirmed;
            }
        }
    }

    /** With the right password, the ADMIN permission would have revealed the hashes. */
    private static boolean disproves(List<ACL> acl, String user) {
        List<ACL> own = acl.stream()
                .filter(entry ->
                        NewAcls.isMasked(entry) && entry.getId().getId().equals(user + ":x"))
                .toList();
        return !own.isEmpty() && own.stream().allMatch(entry -> (entry.getPerms() & Perms.ADMIN) != 0);
    }

    private static @Nullable List<ACL> aclOrNull(ZooKeeper client, String path)
            throws KeeperException, InterruptedException {
        try {
            return client.getACL(path, new Stat());
        } catch (KeeperException.NoAuthException e) {
            return null;
        }
    }

    private static Access access(@Nullable List<ACL> acl) {
        return acl == null ? Access.DENIED : acl.stream().anyMatch(NewAcls::isMasked) ? Access.MASKED : Access.FULL;
    }

    /** Returns the result for servers that serve no session without credentials, so that there is nothing to compare. */
    public static ObjectNode withoutComparison() {
        return result(Outcome.UNKNOWN, "The servers accept any password, and the console cannot verify this one.");
    }

    private static ObjectNode result(Outcome outcome, String message) {
        return Json.MAPPER.createObjectNode().put(Outcome.FIELD, outcome.id()).put("message", message);
    }
}
