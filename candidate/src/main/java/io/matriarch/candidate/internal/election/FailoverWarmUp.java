package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.proto.WatcherEvent;
import org.apache.zookeeper.server.watch.PathParentIterator;
import org.jspecify.annotations.Nullable;

/**
 * Warms up the failover path by running an election without servers, once per JVM. Loading its classes would otherwise take longer than the
 * failover itself.
 */
final class FailoverWarmUp {
    /** Keeps the warm-up away from startup, when the CPU is busy. */
    private static final long DELAY_NANOS = 300_000_000;

    private static final int MAX_STEPS = 20;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final String PARENT = "/warm-up";
    private static final String PREDECESSOR = "c-0000000000";

    private static final AtomicBoolean IS_SCHEDULED = new AtomicBoolean();

    private final Campaign campaign = new Campaign(CampaignSettings.election(PARENT), UUID::randomUUID, () -> 0);
    private String own = "";
    private boolean hasPredecessor = true;

    /** Schedules the warm-up on a user thread, unless this JVM has already done so. */
    static void schedule(Session session) {
        if (IS_SCHEDULED.compareAndSet(false, true)) {
            session.later(
                    DELAY_NANOS,
                    () -> session.userThreads().execute(() -> {
                        try {
                            loadClient();
                        } catch (LinkageError e) {
                            // A different release of the client. Its classes are loaded on first use.
                        }
                        new FailoverWarmUp().play();
                        ZooKeeper client = session.keeper().present();
                        if (client != null) {
                            WatchScope.onSessionThread(session, path -> {}, () -> {})
                                    .warmUp(client);
                        }
                    }));
        }
    }

    /** Loads the classes that ZooKeeper's client needs when a watch first fires. */
    private static boolean loadClient() {
        String path = new WatcherEvent(0, 0, PARENT).getPath();
        return PathParentIterator.forAll(path).asIterable().iterator().hasNext();
    }

    /** Runs the election. Returns whether the candidate became the leader. */
    boolean play() {
        Queue<CampaignEffect> pending =
                new ArrayDeque<>(campaign.step(0, new CampaignEvent.Connected(1, TIMEOUT_MILLIS)));
        for (int i = 0; i < MAX_STEPS && campaign.lease() == null; i++) {
            CampaignEffect effect = pending.poll();
            if (effect == null) {
                hasPredecessor = false;
                pending.addAll(campaign.step(0, new CampaignEvent.NodeChanged(PARENT + "/" + PREDECESSOR)));
            } else {
                CampaignEvent reply = reply(effect);
                if (reply != null) {
                    pending.addAll(campaign.step(0, reply));
                }
            }
        }
        Lease granted = campaign.lease();
        return granted != null && notifiesWaiter(granted);
    }

    /** Exercises the notification of waiting callers. */
    private static boolean notifiesWaiter(Lease granted) {
        CompletableFuture<Leadership> next = new CompletableFuture<>();
        LeadershipWaiters waiting = new LeadershipWaiters();
        CompletableFuture<Leadership> relayed = LeadershipWaiters.relayed(next, Runnable::run);
        waiting.add(next);
        waiting.grant(granted);
        return relayed.isDone();
    }

    private @Nullable CampaignEvent reply(CampaignEffect effect) {
        if (effect instanceof CampaignEffect.CreateParent request) {
            return new CampaignEvent.ParentCreated(request.generation(), Code.OK);
        } else if (effect instanceof CampaignEffect.CreateNode request) {
            own = request.pathPrefix() + "0000000001";
            return new CampaignEvent.NodeCreated(request.generation(), Code.OK, own);
        } else if (effect instanceof CampaignEffect.ListCandidates request) {
            return new CampaignEvent.Listed(request.generation(), Code.OK, names());
        } else if (effect instanceof CampaignEffect.ReadPredecessor request) {
            return new CampaignEvent.PredecessorRead(request.generation(), Code.OK);
        } else if (effect instanceof CampaignEffect.ReadOwnNode request) {
            return new CampaignEvent.OwnNodeRead(request.generation(), Code.OK, 1, 1);
        } else if (effect instanceof CampaignEffect.Confirm request) {
            return new CampaignEvent.Confirmed(request.generation(), Code.OK);
        }
        return null;
    }

    private List<String> names() {
        if (own.isEmpty()) {
            return hasPredecessor ? List.of(PREDECESSOR) : List.of();
        }
        String name = own.substring(PARENT.length() + 1);
        return hasPredecessor ? List.of(PREDECESSOR, name) : List.of(name);
    }
}
