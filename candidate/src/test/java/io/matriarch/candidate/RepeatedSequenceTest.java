package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recipes on a ZooKeeper server, which repeats the numbers of an exhausted sequence counter. */
@Timeout(60)
@VerifyTier
class RepeatedSequenceTest extends TwoSessions {
    private static final Duration LONG = Duration.ofSeconds(30);

    private BlockingRequests withCounter(String path, int next) throws Exception {
        BlockingRequests calls = new BlockingRequests(Internals.of(two));
        calls.make(path, new byte[0]);
        server.setSequenceCounter(path, next);
        return calls;
    }

    @Test
    void theServerRepeatsItsNumbers() throws Exception {
        BlockingRequests calls = withCounter("/p", Integer.MAX_VALUE);
        calls.multi(List.of(sequential("/p/a_"), sequential("/p/b_")));
        calls.multi(List.of(sequential("/p/c_")));
        assertThat(calls.children("/p")).containsExactlyInAnyOrder("a_2147483647", "b_-2147483648", "c_2147483647");
    }

    private static Op sequential(String prefix) {
        return Op.create(prefix, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.MAX_VALUE, Integer.MIN_VALUE})
    void aLockIsRefused(int next) throws Exception {
        BlockingRequests calls = withCounter("/lock", next);
        assertThatIllegalStateException()
                .isThrownBy(() -> one.lock("/lock").tryAcquire(LONG))
                .withMessageContainingAll("sequence counter of /lock is exhausted", "delete /lock");
        await().until(() -> calls.children("/lock").isEmpty());
    }

    @Test
    void theLastOrderedCandidateLeads_andLaterOnesReportAProblem() throws Exception {
        withCounter("/election", Integer.MAX_VALUE - 1);
        Candidacy last = one.candidacy("/election").start();
        assertThat(last.awaitLeadership(LONG)).isPresent();
        Candidacy late = two.candidacy("/election").start();
        await().untilAsserted(
                        () -> assertThat(late.problems().toString()).contains("counter of /election is exhausted"));
        await().until(() -> last.participants().size() == 1);
        assertThat(late.problems()).isNotEmpty();
        assertThat(last.leadership()).isPresent();
    }

    @Test
    void groupsAndQueuesKeepWorking_andWarn() throws Exception {
        withCounter("/group", Integer.MAX_VALUE);
        withCounter("/q/items", Integer.MAX_VALUE);
        List<String> warnings = new CopyOnWriteArrayList<>();
        try (ElectionSession session = ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .start()) {
            assertThat(session.barrier("/group", 1).enter(LONG)).isTrue();
            session.queue("/q").add("a", new byte[0]);
            assertThat(session.queue("/q").take(LONG).orElseThrow().id()).isEqualTo("a");
            await().untilAsserted(() -> assertThat(String.join("\n", warnings))
                    .contains("counter of /q/items is exhausted", "delete /q/items", "delete /group"));
        }
    }
}
