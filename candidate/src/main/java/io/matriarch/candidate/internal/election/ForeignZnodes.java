package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Warns when the path of an election or a lock holds znodes of another layout, whose owners may lead at the same time. Every candidate
 * inspects the lists that it reads anyway. Only the leader can see a znode that joins behind it, so it also watches the children, with a
 * pause after each list. Used on the session's thread.
 */
public final class ForeignZnodes {
    /** A shorter leadership, like that of most locks, costs no request. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Extends the pause after a long list, so that a leader reads at most 100 names a second. */
    private static final long PAUSE_PER_NAME_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|\\d{10}$");

    private final Session session;
    private final String parent;
    private final ZnodeNaming own;
    private final Consumer<String> warnings;
    private String reported = "";
    /** Null unless the candidate leads. */
    private @Nullable LeaderWatch watch;

    ForeignZnodes(Session session, String parent, ZnodeNaming own, Consumer<String> warnings) {
        this.session = session;
        this.parent = parent;
        this.own = own;
        this.warnings = warnings;
    }

    void inspect(List<String> names) {
        String warning = names.stream()
                .filter(this::isForeign)
                .findFirst()
                .map(this::describe)
                .orElse("");
        if (!warning.isEmpty() && !warning.equals(reported)) {
            warnings.accept(warning);
        }
        reported = warning;
    }

    private boolean isForeign(String name) {
        return !own.isNameOf(name)
                && SequenceNumber.of(name) != SequenceNumber.NONE
                && ZnodeNaming.of(name)
                        .filter(other -> other.family() == own.family())
                        .isEmpty();
    }

    /** The text is the same for all znodes of a kind, so that the session reports it once. */
    private String describe(String name) {
        return ZnodeNaming.of(name)
                .map(naming -> warning(parent, naming.family().description(), own.family()))
                .orElse(parent + " holds znodes named " + VARIABLE.matcher(name).replaceAll("*")
                        + ", which count as candidates because they end in a sequence number. If they belong to another library, the two may"
                        + " not exclude each other. Otherwise use a path without other children");
    }

    public static String warning(String path, String library, ZnodeNaming.Family own) {
        return path + " holds znodes of " + library + ", but this instance uses the names of " + own.description()
                + ". They may not exclude each other; use the same layout on all instances";
    }

    /** Call when a leadership starts. */
    void startWatching() {
        stopWatching();
        LeaderWatch started = new LeaderWatch();
        watch = started;
        started.pause(PAUSE_NANOS);
    }

    void stopWatching() {
        if (watch != null) {
            watch.scope.close();
            watch = null;
        }
    }

    /** The watch of one leadership. */
    private final class LeaderWatch {
        private final WatchScope scope = WatchScope.onSessionThread(session, path -> list(), this::list);
        private boolean isPausing = true;
        private boolean isDue = true;

        private void pause(long nanos) {
            session.later(nanos, () -> {
                isPausing = false;
                if (isDue) {
                    list();
                }
            });
        }

        private void list() {
            ZooKeeper client = session.keeper().present();
            isDue = true;
            if (isPausing || watch != this || client == null) {
                return;
            }
            isPausing = true;
            isDue = false;
            session.services()
                    .childLists()
                    .list(
                            client,
                            parent,
                            scope,
                            (code, names) -> session.execute(() -> {
                                if (code == Code.OK && watch == this) {
                                    inspect(names);
                                }
                                isDue |= ResultCodes.isLoss(code);
                                pause(Math.max(PAUSE_NANOS, names.size() * PAUSE_PER_NAME_NANOS));
                            }));
        }
    }
}
