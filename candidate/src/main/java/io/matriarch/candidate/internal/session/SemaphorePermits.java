package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Finds the permits that Curator's or kazoo's semaphore holds on the path of a lock. Their owners are not in the lock's queue. A path
 * without the children of such a semaphore costs no request.
 */
public final class SemaphorePermits {
    /** kazoo's permits are ephemeral children of the semaphore's path. */
    private static final Pattern KAZOO_PERMIT = Pattern.compile("[0-9a-f]+");

    private static final int KAZOO_PERMIT_CHARS = 32;

    private static final String CURATOR_PERMITS = "leases";

    private SemaphorePermits() {}

    /** Whether kazoo's semaphore gives its permits names like {@code name}. */
    public static boolean isKazooName(String name) {
        return name.length() == KAZOO_PERMIT_CHARS && KAZOO_PERMIT.matcher(name).matches();
    }

    /** Whether an entry of {@link ChildLists#listLock} is the path of a permit, and not the name of a child. */
    public static boolean isPermit(String entry) {
        return entry.startsWith("/");
    }

    /** Passes the paths of the permits to {@code then}, given the {@code children} of {@code path}. */
    static void find(
            ChildLists lists,
            ZooKeeper client,
            String path,
            @Nullable WatchScope scope,
            List<String> children,
            BiConsumer<Code, List<String>> then) {
        List<String> suspects = new ArrayList<>();
        for (String child : children) {
            if (isKazooName(child)) {
                suspects.add(child);
            }
        }
        if (suspects.isEmpty() && !children.contains(CURATOR_PERMITS)) {
            then.accept(Code.OK, List.of());
            return;
        }
        ContenderFilter.ephemerals(client, path, suspects, (code, kazoo) -> {
            if (code != Code.OK || !kazoo.isEmpty() || !children.contains(CURATOR_PERMITS)) {
                then.accept(code, paths(path, kazoo.stream()));
                return;
            }
            String parent = path + "/" + CURATOR_PERMITS;
            lists.list(
                    client,
                    parent,
                    scope,
                    (outcome, names) -> then.accept(
                            outcome == Code.NONODE ? Code.OK : outcome,
                            paths(parent, names.stream().filter(SemaphorePermits::isCuratorName))));
        });
    }

    /** Leaves out this library's permits, whose holder may be the caller that wants the lock. */
    private static boolean isCuratorName(String name) {
        return ZnodeNaming.CURATOR_LEASE.isNameOf(name) && ZnodeNaming.MUTEX.isIgnoredBy(name);
    }

    private static List<String> paths(String parent, Stream<String> names) {
        return names.sorted().map(name -> parent + "/" + name).toList();
    }
}
