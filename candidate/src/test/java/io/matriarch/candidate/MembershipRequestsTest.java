package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.cache.CacheInternals;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The requests that groups, barriers and kept znodes send. */
@Timeout(120)
@VerifyTier
class MembershipRequestsTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String PATH = "/members";

    /** The start of the names of the members that the test creates itself. */
    private static final String OTHER = "/_c_00000000-0000-0000-";

    private final Queue<ClientProxy.Request> sent = new ConcurrentLinkedQueue<>();
    private ZooKeeper other;

    @BeforeEach
    void open() throws Exception {
        other = server.client();
        other.create(PATH, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        proxy.intercept(request -> {
            sent.add(request);
            return ClientProxy.Cut.NONE;
        });
    }

    @AfterEach
    void close() throws Exception {
        other.close();
    }

    /** Returns the operations that delete the new members. */
    private List<Op> createMembers(int count) throws Exception {
        List<Op> creates = new ArrayList<>();
        List<Op> deletes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            UUID id = new UUID(0, i);
            String path = PATH + "/_c_" + id + "-member-" + (1_000_000_000 + i);
            byte[] content = id.toString().getBytes(StandardCharsets.US_ASCII);
            creates.add(Op.create(path, content, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));
            deletes.add(Op.delete(path, -1));
        }
        other.multi(creates);
        return deletes;
    }

    private List<Integer> operationsOn(String text) {
        return sent.stream()
                .filter(request -> request.text().contains(text))
                .map(ClientProxy.Request::operation)
                .toList();
    }

    @Test
    void keptZnode_isCreatedByItsFirstRequest() {
        one.keep(PATH + "/kept", new byte[0]);

        await().until(() -> operationsOn("/kept").size() >= 2);

        assertThat(operationsOn("/kept")).startsWith(OpCode.create, OpCode.exists);
    }

    @Test
    void barrierParty_readsEachOtherPartyOnce() throws Exception {
        List<Op> deletes = createMembers(20);
        Barrier barrier = one.barrier(PATH, deletes.size() + 1);
        assertThat(barrier.enter(TIMEOUT)).isTrue();

        FutureTask<Boolean> leaving = new FutureTask<>(() -> barrier.leave(TIMEOUT));
        Thread.ofPlatform().daemon().start(leaving);
        await().until(() -> operationsOn(PATH).stream()
                .dropWhile(operation -> operation != OpCode.delete)
                .anyMatch(operation -> operation == OpCode.getChildren));
        other.multi(deletes);

        assertThat(leaving.get()).isTrue();
        assertThat(operationsOn(OTHER)).hasSameSizeAs(deletes).containsOnly(OpCode.getData);
    }

    @Test
    void groupWatch_doesNotReadTheMembersThatAListShowsToBeGone() throws Exception {
        List<Op> deletes = createMembers(200);
        AtomicInteger size = new AtomicInteger();
        one.group(PATH).watch(members -> size.set(members.size()));
        await().until(() -> size.get() == deletes.size());
        sent.clear();

        other.multi(deletes);
        await().until(() -> size.get() == 0);
        // The read of a later member is queued behind all others.
        other.create(PATH + "/later-", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
        await().until(() -> size.get() == 1);

        assertThat(operationsOn(OTHER))
                .filteredOn(operation -> operation == OpCode.getData)
                .hasSizeLessThan(CacheInternals.MAX_READS_IN_FLIGHT);
    }
}
