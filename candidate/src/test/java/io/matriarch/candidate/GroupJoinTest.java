package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members and barrier parties do not read the other members. */
@Timeout(120)
@VerifyTier
class GroupJoinTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Queue<ClientProxy.Request> sent = new ConcurrentLinkedQueue<>();

    private long readsOfOwnZnode() {
        return sent.stream()
                .filter(request ->
                        request.operation() == OpCode.getData && request.text().contains("-member-"))
                .count();
    }

    @BeforeEach
    void recordRequests() {
        proxy.intercept(request -> {
            sent.add(request);
            return ClientProxy.Cut.NONE;
        });
    }

    @Test
    void member_joinsPublishesAndReconnects_withoutAList() {
        Candidacy member = one.group("/group").join(new byte[0]);
        await().until(() -> readsOfOwnZnode() >= 1);
        member.publish(new byte[1]);
        await().until(() -> readsOfOwnZnode() >= 2);
        proxy.breakConnections();
        await().until(() -> readsOfOwnZnode() >= 3);

        assertThat(sent)
                .filteredOn(request -> request.text().contains("/group"))
                .extracting(ClientProxy.Request::operation)
                .doesNotContain(OpCode.getChildren);
    }

    @Test
    void barrierParty_readsNoOtherParty() throws Exception {
        Barrier first = two.barrier("/barrier", 2);
        FutureTask<Boolean> entering = new FutureTask<>(() -> first.enter(TIMEOUT));
        Thread.ofPlatform().daemon().start(entering);
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        await().until(() -> !calls.children("/barrier").isEmpty());
        String name = calls.children("/barrier").getFirst();

        assertThat(one.barrier("/barrier", 2).enter(TIMEOUT)).isTrue();

        assertThat(entering.get()).isTrue();
        assertThat(sent).noneMatch(request -> request.text().contains(name));
    }

    @Test
    void barrierParty_waitsForAPartyThatHasRejoinedUnderAnotherName() throws Exception {
        Barrier slow = two.barrier("/barrier", 2);
        FutureTask<Boolean> entering = new FutureTask<>(() -> slow.enter(TIMEOUT));
        Thread.ofPlatform().daemon().start(entering);
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        await().until(() -> !calls.children("/barrier").isEmpty());
        String name = calls.children("/barrier").getFirst();
        long owner = calls.read("/barrier/" + name).orElseThrow().stat().getEphemeralOwner();
        Barrier fast = one.barrier("/barrier", 2);
        assertThat(fast.enter(TIMEOUT)).isTrue();
        assertThat(entering.get()).isTrue();

        server.expire(owner);
        BlockingRequests observer = new BlockingRequests(Internals.of(one));
        await().until(() -> {
            List<String> names = observer.children("/barrier");
            return !names.contains(name)
                    && names.stream()
                                    .filter(child -> child.contains("-member-"))
                                    .count()
                            == 2;
        });

        assertThat(fast.leave(Duration.ofSeconds(1))).isFalse();
    }
}
