package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.client.ClientFeature;
import io.matriarch.candidate.internal.session.ChildLists;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionKeeper;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Sends a campaign's requests through ZooKeeper's client. Replies and watch notifications become events on the session's thread. */
final class CampaignClient {
    private static final byte[] NO_CONTENT = new byte[0];
    private static final int OK = Code.OK.intValue();

    /** A parent with more content is listed instead of read. A reply above {@code jute.maxbuffer} would close the connection. */
    private static final int MAX_PARENT_CONTENT_BYTES = 1024;

    private final SessionKeeper keeper;
    private final String parent;
    private final ContentPublisher content;
    private final List<ACL> acl;
    private final Consumer<CampaignEvent> events;
    private final ForeignZnodes queue;
    private final LeaseRenewals renewals;
    private final Pipelining pipelining;
    private final FollowUp followUp;
    private final WatchScope watches;
    private String watchedOwn = "";
    private String watchedPredecessor = "";
    /** Whether the last list led to a predecessor. */
    private boolean isWaiting;

    /** Whether the candidate has deleted its znode since its last list. */
    private boolean hasWithdrawn;

    CampaignClient(
            Session session,
            CampaignSettings settings,
            ContentPublisher content,
            List<ACL> acl,
            Consumer<CampaignEvent> events,
            Runnable recheck,
            FollowUp followUp) {
        this.followUp = followUp;
        this.keeper = session.keeper();
        this.queue = new ForeignZnodes(session.services().childLists(), settings);
        this.renewals = LeaseRenewals.of(session);
        this.pipelining = Pipelining.of(session);
        this.parent = settings.parent();
        this.content = content;
        this.acl = acl;
        this.events = events;
        this.watches = WatchScope.onSessionThread(session, this::changed, recheck);
    }

    private void changed(String path) {
        if (isWaiting && path.equals(watchedOwn)) {
            reportIfDeleted(path); // a waiting candidate's own new content is not worth a list
        } else {
            events.accept(new CampaignEvent.NodeChanged(path));
        }
    }

    /** Sets the watch on a znode again, and reports a change if the znode is gone. */
    void reportIfDeleted(String path) {
        ZooKeeper client = keeper.client();
        watches.exists(
                client,
                path,
                code -> keeper.runFor(client, () -> {
                    if (code == Code.NONODE) {
                        watches.release(path);
                        events.accept(new CampaignEvent.NodeChanged(path));
                    }
                }));
    }

    /** Removes the watches that are still set. */
    void close() {
        watches.close();
    }

    void createParent(CampaignEffect.CreateParent effect) {
        ZooKeeper client = keeper.client();
        CreateMode mode = effect.isContainer() ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
        Requests.on(client)
                .create(
                        effect.path(),
                        NO_CONTENT,
                        acl,
                        mode,
                        (code, path, context, name, stat) -> deliver(
                                client,
                                new CampaignEvent.ParentCreated(effect.generation(), ResultCodes.codeOf(code))));
    }

    void createNode(CampaignEffect.CreateNode effect) {
        ZooKeeper client = keeper.client();
        Requests.on(client)
                .create(
                        effect.pathPrefix(),
                        content.forCreation(),
                        acl,
                        CreateMode.EPHEMERAL_SEQUENTIAL,
                        (code, path, context, name) -> deliver(
                                client,
                                new CampaignEvent.NodeCreated(effect.generation(), ResultCodes.codeOf(code), name)));
    }

    void granted(Leadership leadership) {
        followUp.granted(this, leadership);
        if (queue.settings().isPipelined()) {
            renewals.granted(keeper.client(), leadership);
        }
    }

    void createAndList(CampaignEffect.CreateAndList effect) {
        followUp.supersede(this);
        ZooKeeper client = keeper.client();
        Requests.on(client)
                .create(
                        effect.pathPrefix(),
                        content.forCreation(),
                        acl,
                        CreateMode.EPHEMERAL_SEQUENTIAL,
                        (number, path, context, name, stat) -> {
                            Code code = ResultCodes.codeOf(number);
                            if (code == Code.UNIMPLEMENTED) {
                                pipelining.disable();
                            }
                            deliver(
                                    client,
                                    new CampaignEvent.NodeCreated(
                                            effect.generation(),
                                            code,
                                            name,
                                            stat == null ? 0 : stat.getEphemeralOwner(),
                                            stat == null ? 0 : stat.getCzxid()));
                        });
        AtomicBoolean isConfirmed = new AtomicBoolean();
        // Also if the lock is probably held. The handover after a short wait then needs no transaction.
        renewals.confirmInOrder(client, parent, () -> isConfirmed.set(true));
        isWaiting = false;
        boolean isListSent = queue.lists()
                .listLock(
                        client,
                        parent,
                        null,
                        (code, names) -> deliver(
                                client, new CampaignEvent.Listed(effect.generation(), code, names, isConfirmed.get())));
        if (isListSent) {
            followUp.sendBehind(this, client);
        }
    }

    void findOwn(CampaignEffect.FindOwn effect) {
        ZooKeeper client = keeper.client();
        if (!ClientFeature.GET_EPHEMERALS.isAvailable()) {
            deliver(client, new CampaignEvent.OwnFound(effect.generation(), Code.UNIMPLEMENTED, null));
            return;
        }
        AtomicInteger synced = sync(client);
        Requests.on(client)
                .getEphemerals(
                        effect.pathPrefix(),
                        (code, context, paths) -> deliver(
                                client,
                                new CampaignEvent.OwnFound(
                                        effect.generation(),
                                        ResultCodes.codeOf(code == OK ? synced.get() : code),
                                        paths == null || paths.isEmpty() ? null : paths.get(0))));
    }

    void list(CampaignEffect.ListCandidates effect, boolean mayHaveZnode) {
        followUp.supersede(this);
        isWaiting = false;
        ZooKeeper client = keeper.client();
        boolean isRejoining = hasWithdrawn && !mayHaveZnode;
        hasWithdrawn = false;
        // Other parents may have a large content. That of an operable election holds the LeaderRecord.
        if (isRejoining && queue.settings().process() != null && queue.lists().isKnownToFit(client, parent)) {
            checkListable(effect, client, 2 * queue.lists().lastCount(parent));
        } else if (!mayHaveZnode && queue.settings().goal() == CampaignGoal.MEMBERSHIP) {
            checkGroup(effect, client);
        } else {
            sendList(effect, client);
        }
    }

    /** As {@link #checkListable}, for a parent whose content may have any size. */
    private void checkGroup(CampaignEffect.ListCandidates effect, ZooKeeper client) {
        Requests.on(client).exists(parent, (number, _, _, stat) -> {
            Code code = ResultCodes.codeOf(number);
            if (ResultCodes.isLoss(code) || code == Code.NONODE) {
                deliver(client, new CampaignEvent.Listed(effect.generation(), code, List.of()));
            } else if (code == Code.OK && stat.getDataLength() <= MAX_PARENT_CONTENT_BYTES) {
                checkListable(effect, client, ChildLists.assumedCapacity(client));
            } else {
                sendList(effect, client);
            }
        });
    }

    /**
     * Reports an empty list if a real one would succeed. A candidate without a znode needs no names. It lists only to stay out of a queue
     * that it cannot read, and reading the parent takes the same permission.
     */
    private void checkListable(CampaignEffect.ListCandidates effect, ZooKeeper client, int maxCount) {
        Requests.on(client).getData(parent, (number, _, _, _, stat) -> {
            Code code = ResultCodes.codeOf(number);
            if (ResultCodes.isLoss(code)
                    || code == Code.NONODE
                    || (code == Code.OK && stat.getNumChildren() <= maxCount)) {
                deliver(client, new CampaignEvent.Listed(effect.generation(), code, List.of()));
            } else {
                sendList(effect, client);
            }
        });
    }

    private void sendList(CampaignEffect.ListCandidates effect, ZooKeeper client) {
        AtomicInteger synced = effect.isAfterSync() ? sync(client) : new AtomicInteger(OK);
        queue.list(
                client,
                null,
                (code, names) -> deliver(
                        client,
                        new CampaignEvent.Listed(
                                effect.generation(),
                                code == Code.OK ? ResultCodes.codeOf(synced.get()) : code,
                                names)));
    }

    /** Sends a sync. The next request's reply arrives after this one, and must be discarded if the sync failed. */
    private AtomicInteger sync(ZooKeeper client) {
        AtomicInteger outcome = new AtomicInteger(Code.SYSTEMERROR.intValue());
        Requests.on(client).sync(parent, (code, path, context) -> outcome.set(code));
        return outcome;
    }

    void readOwnNode(CampaignEffect.ReadOwnNode effect) {
        watchOnly(effect.path(), watchedPredecessor);
        read(
                effect.path(),
                (code, stat) -> new CampaignEvent.OwnNodeRead(
                        effect.generation(),
                        code,
                        stat == null ? 0 : stat.getEphemeralOwner(),
                        stat == null ? 0 : stat.getCzxid()));
    }

    void readPredecessor(CampaignEffect.ReadPredecessor effect) {
        isWaiting = true;
        watchOnly(watchedOwn, effect.path());
        read(effect.path(), (code, stat) -> new CampaignEvent.PredecessorRead(effect.generation(), code));
    }

    /** Releases the watches that neither role needs. A candidate's former znode can become its predecessor. */
    private void watchOnly(String own, String predecessor) {
        releaseUnless(watchedOwn, own, predecessor);
        releaseUnless(watchedPredecessor, own, predecessor);
        watchedOwn = own;
        watchedPredecessor = predecessor;
    }

    private void releaseUnless(String watched, String own, String predecessor) {
        if (!watched.equals(own) && !watched.equals(predecessor)) {
            watches.release(watched);
        }
    }

    /** @param isLeading whether the reply is urgent; any thread may call it */
    void confirm(CampaignEffect.Confirm effect, BooleanSupplier isLeading) {
        ZooKeeper client = keeper.client();
        renewals.confirm(client, effect.path(), code -> {
            CampaignEvent reply = new CampaignEvent.Confirmed(effect.generation(), code);
            if (isLeading.getAsBoolean()) {
                keeper.urgently(() -> {
                    if (keeper.present() == client) {
                        events.accept(reply);
                    }
                });
            } else {
                deliver(client, reply);
            }
        });
    }

    void withdraw(CampaignEffect.Withdraw effect) {
        isWaiting = false;
        ZooKeeper client = keeper.client();
        Requests.on(client)
                .delete(
                        effect.path(),
                        -1,
                        (code, path, context) -> keeper.runFor(client, () -> {
                            if (code == OK) {
                                hasWithdrawn = true;
                                followUp.deleted(effect.path());
                            }
                            events.accept(new CampaignEvent.Withdrawn(effect.generation(), ResultCodes.codeOf(code)));
                        }));
    }

    void handOver(CampaignEffect.Yield effect) {
        ZooKeeper client = keeper.client();
        List<Op> ops = new ArrayList<>();
        ops.add(Op.check(effect.successor(), -1));
        effect.paths().forEach(path -> ops.add(Op.delete(path, -1)));
        Requests.on(client)
                .multi(
                        ops,
                        (code, path, context, results) -> deliver(
                                client, new CampaignEvent.Yielded(effect.generation(), ResultCodes.codeOf(code))));
    }

    private interface ReadReply {
        CampaignEvent of(Code code, @Nullable Stat stat);
    }

    /** Uses getData, because exists would leave a watch on a missing znode (CLIENT-6.4). */
    private void read(String path, ReadReply reply) {
        ZooKeeper client = keeper.client();
        watches.getData(client, path, (code, bytes, stat) -> deliver(client, reply.of(code, stat)));
    }

    private void deliver(ZooKeeper sender, CampaignEvent event) {
        keeper.runFor(sender, () -> events.accept(event));
    }
}
