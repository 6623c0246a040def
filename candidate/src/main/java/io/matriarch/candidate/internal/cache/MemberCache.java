package io.matriarch.candidate.internal.cache;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Tracks the members under a path. Its state belongs to the session's thread. */
public final class MemberCache implements AutoCloseable, SessionListener {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final String path;
    private final View listener;
    private final boolean watchesContent;
    private final Function<String, @Nullable Member> byPath;

    /** The members that have been read, by name. An entry stays valid until the member's data watch, if any, fires. */
    private final Map<String, Member> known = new HashMap<>();

    private final WatchScope watches;
    private final Problems.Slot problem;
    private final ReadQueue reads = new ReadQueue(this::read);
    /** The members that were listed, in order. */
    private Set<String> names = new LinkedHashSet<>();
    /** The members whose read is waiting or in flight. */
    private final Set<String> reading = new HashSet<>();

    private List<String> others = List.of();
    private @Nullable List<Member> reportedMembers;
    private List<String> reportedOthers = List.of();
    private int generation;
    /** Incremented to ignore the reads of members that are in flight. */
    private int readGeneration;
    /** The position of the member that the last recheck read. */
    private int rechecked;

    private volatile boolean isClosed;

    /** Receives the state of the group on the session's thread. */
    public interface View {
        /** Reports the members, and the names of the children that are not members. */
        void changed(List<Member> members, List<String> others);

        /** Reports an error that a retry alone cannot fix, or that the session is closed. */
        default void refused(String why) {}
    }

    public MemberCache(Session session, String path, View listener) {
        this(session, path, listener, true, _ -> null);
    }

    /**
     * Tracks members whose content never changes and whose names are never reused. Each is read once, without a watch.
     *
     * @param seen members from an earlier report, which are not read again
     * @param byPath describes a member from the path of its znode, or returns null if the member must be read
     */
    public static MemberCache ofImmutable(
            Session session, String path, View listener, List<Member> seen, Function<String, @Nullable Member> byPath) {
        MemberCache cache = new MemberCache(session, path, listener, false, byPath);
        seen.forEach(member -> cache.known.put(ZnodePaths.nameOf(member.path()), member));
        return cache;
    }

    private MemberCache(
            Session session,
            String path,
            View listener,
            boolean watchesContent,
            Function<String, @Nullable Member> byPath) {
        this.byPath = byPath;
        this.watchesContent = watchesContent;
        this.session = session;
        this.path = path;
        this.listener = listener;
        this.problem = session.problems().newSlot();
        this.watches = WatchScope.onSessionThread(session, this::changed, this::recheck);
    }

    public void start() {
        session.follow(this);
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Stops the notifications and removes the watches. */
    @Override
    public void close() {
        isClosed = true;
        watches.close();
        session.execute(() -> {
            forgetReads();
            problem.clear();
            session.keeper().leave(this);
        });
    }

    /** Lists the members, and reads the content of one of them in turn. */
    private void recheck() {
        list();
        if (watchesContent && !names.isEmpty()) {
            rechecked = (rechecked + 1) % names.size();
            changed(path + "/" + List.copyOf(names).get(rechecked));
        }
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        list();
    }

    @Override
    public void disconnected() {
        generation++;
        forgetReads();
    }

    @Override
    public void expired() {
        generation++;
        forgetReads();
        known.clear();
    }

    /** The next list reads these members again. */
    private void forgetReads() {
        readGeneration++;
        reads.reset();
        known.keySet().removeAll(reading);
        reading.clear();
    }

    @Override
    public void closed() {
        listener.refused("the ElectionSession is closed");
        isClosed = true;
    }

    @Override
    public void openFailed(String what) {
        // The session retries and reports the failure itself. Then connected() follows.
    }

    @Override
    public void denied(String why) {
        listener.refused(why);
    }

    private void changed(String changed) {
        if (isClosed) {
            return;
        }
        String name = ZnodePaths.nameOf(changed);
        if (changed.equals(path)) {
            list();
        } else if (names.contains(name)) {
            reading.add(name);
            reads.add(name);
        }
    }

    private void list() {
        if (!session.keeper().hasClient()) {
            return; // the session is closing, or connected() follows
        }
        int requestGeneration = ++generation;
        ZooKeeper client = session.keeper().client();
        session.services()
                .childLists()
                .list(
                        client,
                        path,
                        watches,
                        (code, children) -> session.keeper()
                                .runFor(client, () -> listed(client, requestGeneration, code, children)));
    }

    private void listed(ZooKeeper client, int requestGeneration, Code code, List<String> children) {
        if (requestGeneration != generation || isClosed) {
            return;
        }
        switch (code) {
            case OK -> take(children);
            case NONODE -> awaitFirst(client, requestGeneration);
            default -> failed(code, "listing " + path);
        }
    }

    /** Waits for the group's path to be created. It does not exist before the first member joins, or after it was empty for a while. */
    private void awaitFirst(ZooKeeper client, int requestGeneration) {
        watches.exists(
                client,
                path,
                code -> session.keeper().runFor(client, () -> {
                    if (requestGeneration != generation || isClosed) {
                        return;
                    }
                    switch (code) {
                        case OK -> list();
                        case NONODE -> lookForRoot(client, requestGeneration);
                        default -> failed(code, "looking for " + path);
                    }
                }));
    }

    private void lookForRoot(ZooKeeper client, int requestGeneration) {
        session.keeper().lookForRoot(client, root -> {
            if (requestGeneration != generation || isClosed) {
                return;
            }
            if (root == Code.OK) {
                take(List.of());
            } else if (root == Code.NONODE) {
                String why = "looking for " + path + ": " + ResultCodes.rootMissing(session.chroot());
                problem.failed(root, why);
                listener.refused(why);
                session.later(RETRY_NANOS, () -> {
                    if (requestGeneration == generation && !isClosed) {
                        lookForRoot(client, requestGeneration);
                    }
                });
            } else {
                failed(root, "looking for " + session.chroot());
            }
        });
    }

    /** A failed read says nothing about the members, so the last reported list stands until a retry succeeds. */
    private void failed(Code code, String what) {
        if (!ResultCodes.isLoss(code)) {
            String why = what + ": " + ResultCodes.text(code);
            problem.failed(code, why);
            if (ResultCodes.isRefusal(code)) {
                listener.refused(why);
            }
        }
        int requestGeneration = ++generation;
        session.later(RETRY_NANOS, () -> {
            if (requestGeneration == generation && !isClosed) {
                list();
            }
        });
    }

    private void take(List<String> all) {
        Set<String> before = names;
        names = new LinkedHashSet<>(Contenders.of(all).names());
        before.stream().filter(name -> !names.contains(name)).forEach(this::left);
        others = all.stream()
                .filter(name -> SequenceNumber.of(name) == SequenceNumber.NONE)
                .sorted()
                .toList();
        known.keySet().retainAll(names);
        for (String name : names) {
            if (known.computeIfAbsent(name, _ -> byPath.apply(path + "/" + name)) == null && reading.add(name)) {
                reads.add(name);
            }
        }
        reportIfComplete();
    }

    /** The deletion has fired the member's watch too, and the read that this has queued could only confirm the list. */
    private void left(String name) {
        watches.release(path + "/" + name);
        if (reads.remove(name)) {
            reading.remove(name);
        }
    }

    private void read(String name) {
        ZooKeeper client = session.keeper().present();
        if (client == null || isClosed) {
            return;
        }
        int requestGeneration = readGeneration;
        WatchScope.ReadCallback then = (code, content, stat) -> session.keeper().runFor(client, () -> {
            if (requestGeneration == readGeneration) {
                answered(name, code, content, stat);
            }
        });
        if (watchesContent) {
            watches.getData(client, path + "/" + name, then);
        } else {
            Requests.on(client)
                    .getData(
                            path + "/" + name,
                            (code, _, _, content, stat) -> then.accept(ResultCodes.codeOf(code), content, stat));
        }
    }

    private void answered(String name, Code code, byte @Nullable [] content, @Nullable Stat stat) {
        reading.remove(name);
        reads.received(content);
        reads.done();
        if (!names.contains(name) || code == Code.NONODE) {
            names.remove(name);
            known.remove(name);
            watches.release(path + "/" + name);
        } else if (code == Code.OK && stat != null) {
            known.put(name, Contenders.memberOf(path + "/" + name, content, stat));
        } else {
            known.remove(name);
            failed(code, "reading " + path + "/" + name);
        }
        reportIfComplete();
    }

    private void reportIfComplete() {
        if (known.size() < names.size()) {
            return;
        }
        List<Member> members = new ArrayList<>();
        for (String name : names) {
            Member member = known.get(name);
            if (member == null) {
                return;
            }
            members.add(member);
        }
        problem.clear();
        if (!isClosed && !(members.equals(reportedMembers) && others.equals(reportedOthers))) {
            reportedMembers = List.copyOf(members);
            reportedOthers = others;
            listener.changed(reportedMembers, reportedOthers);
        }
    }
}
