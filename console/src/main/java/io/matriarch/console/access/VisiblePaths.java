package io.matriarch.console.access;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.ReadLimit;
import io.matriarch.wire.ZnodePath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;

/**
 * Applies a caller's ACLs to paths from four-letter words, which ignore ACLs. A path is visible if the caller may read the znode and all
 * its ancestors. The servers decide that, in the caller's session. A path that cannot be checked is hidden. Serves one request.
 */
public final class VisiblePaths {
    private static final int MAX_IN_FLIGHT = 200;
    private static final int MAX_CHECKED = 20_000;
    private static final int TIMEOUT_SECONDS = 5;

    private enum Access {
        READABLE,
        ABSENT,
        DENIED,
        UNKNOWN
    }

    private final SessionPool sessions;
    private final List<Credentials> caller;
    private final Map<String, Access> known = new HashMap<>();
    private long remainingNanos = TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    private @Nullable String failure;

    public VisiblePaths(SessionPool sessions, List<Credentials> caller) {
        this.sessions = sessions;
        this.caller = caller;
    }

    /**
     * Returns the visible ones among paths that were in use a moment ago. A path whose parent has been deleted since is hidden, because
     * the ACL that protected it is unknown.
     */
    public List<String> ofRecent(Collection<String> paths) throws InterruptedException {
        return ofWatched(paths).stream()
                .filter(path -> known.get(ZnodePath.parentOrRoot(path)) == Access.READABLE)
                .toList();
    }

    /** Returns the visible ones among watched paths, whose znodes and ancestors need not exist. */
    public List<String> ofWatched(Collection<String> paths) throws InterruptedException {
        check(paths);
        return paths.stream().filter(this::isVisible).toList();
    }

    /** Returns a sentence that says why paths were hidden without a check, or null if none were. */
    public @Nullable String omission() {
        return failure == null
                ? null
                : "Some paths are hidden because their ACLs could not be checked: " + failure + ".";
    }

    /** Checks paths in advance, which is faster than in many small calls. */
    public void check(Collection<String> paths) throws InterruptedException {
        List<String> valid = paths.stream().filter(VisiblePaths::isValid).toList();
        // Top down, so that neither the time nor the limit depends on the names below an unreadable znode.
        for (Set<String> level = next(valid); !level.isEmpty() && failure == null; level = next(valid)) {
            try (SessionPool.Session session = sessions.session(caller)) {
                List<String> all = List.copyOf(level);
                for (int from = 0; from < all.size() && failure == null; from += MAX_IN_FLIGHT) {
                    checkBatch(session.client(), all.subList(from, Math.min(all.size(), from + MAX_IN_FLIGHT)));
                }
            } catch (ApiException e) {
                failure = e.getMessage();
            }
        }
    }

    /** Returns the topmost unchecked znode of each path that is not yet known to be hidden. */
    private Set<String> next(List<String> paths) {
        Set<String> level = new LinkedHashSet<>();
        for (String path : paths) {
            String undecided = firstNotReadable(path);
            if (undecided != null && !known.containsKey(undecided)) {
                level.add(undecided);
            } else if (known.get(undecided) == Access.ABSENT && !known.containsKey(path)) {
                // A private subtree may start below a missing znode.
                level.add(path);
            }
        }
        return level;
    }

    private boolean isVisible(String path) {
        if (!isValid(path)) {
            return false;
        }
        String obstacle = firstNotReadable(path);
        return obstacle == null || (known.get(obstacle) == Access.ABSENT && known.get(path) == Access.ABSENT);
    }

    /** Returns the first znode from the root down to {@code path} that is not known to be readable, or null. */
    private @Nullable String firstNotReadable(String path) {
        String at = "/";
        while (known.get(at) == Access.READABLE) {
            if (at.length() == path.length()) {
                return null;
            }
            int slash = path.indexOf('/', at.length() + 1);
            at = slash < 0 ? path : path.substring(0, slash);
        }
        return at;
    }

    private void checkBatch(ZooKeeper client, List<String> paths) throws InterruptedException {
        if (known.size() >= MAX_CHECKED) {
            failure = "there are more than " + MAX_CHECKED + " of them; narrow the search";
            return;
        }
        long beginNanos = System.nanoTime();
        List<CompletableFuture<Access>> results = new ArrayList<>();
        paths.forEach(path -> results.add(probe(client, path)));
        for (int i = 0; i < paths.size(); i++) {
            Access access;
            try {
                access = results.get(i).get(remainingNanos - (System.nanoTime() - beginNanos), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                access = Access.UNKNOWN;
            }
            known.put(paths.get(i), access);
            if (access == Access.UNKNOWN) {
                failure = "the servers rejected the session or did not respond in time";
            }
        }
        remainingNanos -= System.nanoTime() - beginNanos;
    }

    /** Compat: older ZooKeeper servers check no ACL for {@code exists}, so this also reads the data or the children, whichever is less. */
    private static CompletableFuture<Access> probe(ZooKeeper client, String path) {
        CompletableFuture<Access> result = new CompletableFuture<>();
        client.exists(
                path,
                false,
                (found, asked, context, stat) -> {
                    if (stat == null) {
                        result.complete(access(found));
                    } else if ((long) stat.getNumChildren() * ReadLimit.BYTES_PER_NAME < stat.getDataLength()) {
                        client.getChildren(path, false, (code, at, none, names) -> result.complete(access(code)), null);
                    } else {
                        client.getData(path, false, (code, at, none, data, now) -> result.complete(access(code)), null);
                    }
                },
                null);
        return result;
    }

    private static Access access(int code) {
        if (code == Code.OK.intValue()) {
            return Access.READABLE;
        } else if (code == Code.NONODE.intValue()) {
            return Access.ABSENT;
        }
        return code == Code.NOAUTH.intValue() ? Access.DENIED : Access.UNKNOWN;
    }

    private static boolean isValid(String path) {
        try {
            PathUtils.validatePath(path);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
