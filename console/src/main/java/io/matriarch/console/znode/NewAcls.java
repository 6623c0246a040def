package io.matriarch.console.znode;

import io.matriarch.console.request.ApiException;
import io.matriarch.wire.Permission;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** Chooses the ACLs of the znodes that one request creates. A znode gets its parent's ACL, unless the request names another. */
final class NewAcls {
    private static final String ADVICE =
            " Sign in as a user with the ADMIN permission, or give the new znode an ACL of its own";

    private final ZooKeeper client;

    /** The parents that were read, and the znodes that earlier operations of a multi create. */
    private final Map<String, List<ACL>> known = new HashMap<>();

    NewAcls(ZooKeeper client) {
        this.client = client;
    }

    /** Returns the ACL for {@code path}. {@code requested} has one scheme:id:perms entry per line, or is blank. */
    List<ACL> of(String path, String requested) throws ApiException, KeeperException, InterruptedException {
        List<ACL> acl = requested.isBlank() ? inherited(path) : parse(requested);
        known.put(path, acl);
        return acl;
    }

    private List<ACL> inherited(String path) throws ApiException, KeeperException, InterruptedException {
        String parent = ZnodePath.parentOrRoot(path);
        List<ACL> acl = known.get(parent);
        if (acl != null) {
            return acl;
        } else if (known.isEmpty()) {
            Writes.sync(client);
        }
        try {
            acl = client.getACL(parent, new Stat());
        } catch (KeeperException.NoAuthException e) {
            throw new ApiException(403, "NOAUTH", "You may not read the ACL of " + parent + "." + ADVICE);
        }
        if (acl.stream().anyMatch(NewAcls::isMasked)) {
            throw new ApiException(
                    403, "NOAUTH", "The servers mask the password hashes in the ACL of " + parent + "." + ADVICE);
        }
        known.put(parent, acl);
        return acl;
    }

    /** A caller without the ADMIN permission receives USER:x in place of a digest. Nobody matches such an entry. */
    static boolean isMasked(ACL entry) {
        return entry.getId().getScheme().equals("digest")
                && entry.getId().getId().endsWith(":x");
    }

    private static List<ACL> parse(String text) throws ApiException {
        List<ACL> acl = new ArrayList<>();
        for (String line :
                text.lines().map(String::strip).filter(one -> !one.isEmpty()).toList()) {
            int first = line.indexOf(':');
            int last = line.lastIndexOf(':');
            if (first == last) {
                throw ApiException.badRequest(
                        "Invalid ACL entry '" + line + "': expected scheme:id:perms, such as world:anyone:r");
            }
            ACL entry = entry(line.substring(0, first), line.substring(first + 1, last), line.substring(last + 1));
            if (isMasked(entry)) {
                throw ApiException.badRequest(
                        "The ACL entry '" + line + "' has a masked password hash. Enter the hash, or use auth::cdrwa");
            }
            acl.add(entry);
        }
        return acl;
    }

    static ACL entry(String scheme, String id, String letters) throws ApiException {
        if (letters.chars().anyMatch(letter -> Permission.LETTERS.indexOf(letter) < 0)) {
            throw ApiException.badRequest("perms may contain only the letters cdrwa");
        }
        return new ACL(Permission.bits(letters), new Id(scheme, id));
    }
}
