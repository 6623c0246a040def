package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.ChildLists;
import io.matriarch.candidate.internal.session.SemaphorePermits;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The rivals in the queue of an election or a lock: znodes of another layout behind the first candidate. That candidate moves behind them.
 * It cannot keep its place and wait, because an unknown library may be waiting for it after all. The rivals of a lock also include
 * the {@link SemaphorePermits} on its path.
 */
record ForeignZnodes(ChildLists lists, CampaignSettings settings) implements Rivals {
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|\\d{10}$");

    @Override
    public void list(ZooKeeper client, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
        if (settings.goal() == CampaignGoal.LEAD_ONCE) {
            lists.listLock(client, settings.parent(), scope, then);
        } else {
            lists.listCandidates(client, settings.parent(), scope, then);
        }
    }

    @Override
    public Optional<String> mismatch(String own, List<String> names) {
        return permitAmong(names)
                .map(ZnodePaths::nameOf)
                .or(() -> Optional.ofNullable(Contenders.of(names).after(own, settings::isIgnoredBy)))
                .map(rival -> describe(settings, rival));
    }

    /** The path of the first permit in a result of {@link #list}. */
    static Optional<String> permitAmong(List<String> entries) {
        for (String entry : entries) {
            if (SemaphorePermits.isPermit(entry)) {
                return Optional.of(entry);
            }
        }
        return Optional.empty();
    }

    /** The contenders in a result of {@link #list}. */
    static Contenders contendersAmong(List<String> entries) {
        if (permitAmong(entries).isEmpty()) {
            return Contenders.of(entries);
        }
        return Contenders.of(entries.stream()
                .filter(entry -> !SemaphorePermits.isPermit(entry))
                .toList());
    }

    /** The text is the same for all znodes of a kind, so that it is reported once. */
    static String describe(CampaignSettings settings, String rival) {
        boolean isElection = settings.goal() == CampaignGoal.LEAD;
        String path = settings.parent();
        if (SemaphorePermits.isKazooName(rival)) {
            return Rivals.message(path, "of kazoo's Semaphore", "use another path");
        }
        return switch (ZnodeNaming.of(rival).map(ZnodeNaming::family).orElse(ZnodeNaming.Family.NONE)) {
            case CURATOR_LATCH -> Rivals.message(path, "of Curator's LeaderLatch", election("CURATOR_LATCH"));
            case CURATOR_MUTEX ->
                Rivals.message(
                        path,
                        "of Curator's InterProcessMutex or LeaderSelector",
                        isElection ? election("CURATOR_SELECTOR") : "use lock(path, LockLayout.CURATOR)");
            case CURATOR_READ_WRITE ->
                Rivals.message(
                        path, "of Curator's InterProcessReadWriteLock", "use readWriteLock(path, LockLayout.CURATOR)");
            case KAZOO ->
                Rivals.message(
                        path, "of kazoo", isElection ? election("KAZOO") : "pass LockLayout.KAZOO after the path");
            case MESOS -> Rivals.message(path, "of Mesos", election("MESOS"));
            case CURATOR_SEMAPHORE ->
                Rivals.message(
                        path,
                        "of Curator's InterProcessSemaphoreMutex or InterProcessSemaphoreV2",
                        "use semaphore(path, permits, LockLayout.CURATOR)");
            case NONE -> Rivals.message(path, "named " + VARIABLE.matcher(rival).replaceAll("*"), "use another path");
        };
    }

    private static String election(String layout) {
        return "add .layout(Layout." + layout + ") to the candidacy (Spring Boot: matriarch.candidate.layout=" + layout
                + "; elect: --layout " + layout + ")";
    }
}
