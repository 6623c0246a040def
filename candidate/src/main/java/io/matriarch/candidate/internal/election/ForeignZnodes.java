package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.ChildLists;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * The rivals in the queue of an election or a lock: znodes of another layout behind the first candidate. That candidate moves behind them.
 * It cannot keep its place and wait, because an unknown library may be waiting for it after all.
 */
record ForeignZnodes(ChildLists lists, CampaignSettings settings) implements Rivals {
    private static final Pattern VARIABLE = Pattern.compile("[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}|\\d{10}$");

    @Override
    public void list(ZooKeeper client, WatchScope scope, BiConsumer<Code, List<String>> then) {
        lists.listCandidates(client, settings.parent(), scope, then);
    }

    @Override
    public Optional<String> mismatch(String own, List<String> names) {
        return Optional.ofNullable(Contenders.of(names).after(own, settings::isIgnoredBy))
                .map(rival -> describe(settings, rival));
    }

    /** The text is the same for all znodes of a kind, so that it is reported once. */
    static String describe(CampaignSettings settings, String rival) {
        boolean isElection = settings.goal() == CampaignGoal.LEAD;
        String path = settings.parent();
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
            case CURATOR_SEMAPHORE, NONE ->
                Rivals.message(path, "named " + VARIABLE.matcher(rival).replaceAll("*"), "use another path");
        };
    }

    private static String election(String layout) {
        return "add .layout(Layout." + layout + ") to the candidacy (Spring Boot: matriarch.candidate.layout=" + layout
                + "; elect: --layout " + layout + ")";
    }
}
