package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A party of a barrier does not list all parties after each change. */
@Timeout(120)
@VerifyTier
class BarrierWaitTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PATH = "/barrier";
    private static final String MARKER = PATH + "/all-here";

    private final Queue<Integer> sent = new ConcurrentLinkedQueue<>();
    private ElectionSession session;
    private ZooKeeper other;

    @BeforeEach
    void open() throws Exception {
        session = ElectionSession.builder(proxy.connectString())
                .recheckInterval(Duration.ofHours(1))
                .start();
        other = server.client();
        other.create(PATH, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        proxy.intercept(request -> {
            if (request.text().contains(PATH)) {
                sent.add(request.operation());
            }
            return ClientProxy.Cut.NONE;
        });
    }

    @AfterEach
    void close() throws Exception {
        session.close();
        other.close();
    }

    /** Creates a party with its id in its name, and returns its path. */
    private String createParty(int number, List<ACL> acl) throws Exception {
        String prefix = PATH + "/_c_" + new UUID(0x8000, number) + "-member-";
        return other.create(prefix, new byte[0], acl, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private FutureTask<Boolean> enterAndStartLeaving(int parties) throws Exception {
        Barrier barrier = session.barrier(PATH, parties);
        assertThat(barrier.enter(TIMEOUT)).isTrue();
        FutureTask<Boolean> leaving = new FutureTask<>(() -> barrier.leave(TIMEOUT));
        Thread.ofPlatform().daemon().start(leaving);
        return leaving;
    }

    private long listsSinceLeaving() {
        return sent.stream()
                .dropWhile(operation -> operation != OpCode.delete)
                .filter(operation -> operation == OpCode.getChildren)
                .count();
    }

    private String awaitWatchOnOneOf(List<String> parties) throws Exception {
        await().until(() -> parties.stream().anyMatch(server.watchedPaths(PATH)::contains));
        return parties.stream()
                .filter(server.watchedPaths(PATH)::contains)
                .findFirst()
                .orElseThrow();
    }

    /** Returns when the party has listed its own znode, and has been notified of a later party. */
    private FutureTask<Boolean> startEntering(int parties) throws Exception {
        FutureTask<Boolean> entering =
                new FutureTask<>(() -> session.barrier(PATH, parties).enter(TIMEOUT));
        Thread.ofPlatform().daemon().start(entering);
        await().until(() -> {
            other.delete(other.create(PATH + "/change", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL), -1);
            return server.watchedPaths(PATH).contains(MARKER);
        });
        return entering;
    }

    @Test
    void enter_listsFourTimesASecond_andOpensAlthoughTheLastPartyCreatesNoMarker() throws Exception {
        FutureTask<Boolean> entering = startEntering(101);
        long startNanos = System.nanoTime();
        sent.clear();

        for (int i = 0; i < 100; i++) {
            createParty(i, ZooDefs.Ids.OPEN_ACL_UNSAFE);
        }

        assertThat(entering.get()).isTrue();
        long pauses = Duration.ofNanos(System.nanoTime() - startNanos).dividedBy(Duration.ofMillis(250));
        long lists = sent.stream()
                .takeWhile(operation -> operation != OpCode.create)
                .filter(operation -> operation == OpCode.getChildren)
                .count();
        // The others: one in flight, one whose pause had started, and one for the last party.
        assertThat(lists).isLessThanOrEqualTo(pauses + 3);
    }

    @Test
    void enter_returnsWhenAnotherPartyCreatesTheMarker() throws Exception {
        FutureTask<Boolean> entering = startEntering(10);

        other.create(MARKER, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);

        assertThat(entering.get()).isTrue();
    }

    @Test
    void leave_listsOnlyWhenTheWatchedPartyIsGone() throws Exception {
        List<String> parties = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            parties.add(createParty(i, ZooDefs.Ids.OPEN_ACL_UNSAFE));
        }
        FutureTask<Boolean> leaving = enterAndStartLeaving(parties.size() + 1);

        String first = awaitWatchOnOneOf(parties);
        parties.remove(first);
        other.delete(first, -1);
        String second = awaitWatchOnOneOf(parties);
        parties.remove(second);
        for (String party : parties) {
            other.delete(party, -1);
        }
        assertThat(leaving).isNotDone();
        other.delete(second, -1);

        assertThat(leaving.get()).isTrue();
        assertThat(listsSinceLeaving()).isEqualTo(3);
        assertThat(other.getChildren(PATH, false)).isEmpty();
    }

    @Test
    void leave_watchesTheListIfItMayNotReadAParty() throws Exception {
        List<ACL> unreadable = new ArrayList<>();
        unreadable.add(new ACL(ZooDefs.Perms.WRITE, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        String party = createParty(0, unreadable);
        FutureTask<Boolean> leaving = enterAndStartLeaving(2);

        await().until(() -> listsSinceLeaving() >= 2);
        assertThat(leaving).isNotDone();
        other.delete(party, -1);

        assertThat(leaving.get()).isTrue();
    }
}
