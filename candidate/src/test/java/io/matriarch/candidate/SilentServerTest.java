package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** ZooKeeper's client reports no Disconnected event if the removal of a watch is in flight when the connection is lost. */
@Timeout(90)
@VerifyTier
class SilentServerTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<CandidacyEvent> events = new CopyOnWriteArrayList<>();

    private long count(Class<? extends CandidacyEvent> type) {
        return events.stream().filter(type::isInstance).count();
    }

    @Test
    void connectionThatIsLostWithARemoval_isReported_andSoIsTheNextOne() throws Exception {
        assertThat(one.candidacy("/race").listener(events::add).start().awaitLeadership(TIMEOUT))
                .isPresent();
        ContentWatch watch = one.watchContent("/setting", content -> {});
        await().until(() -> server.watchedPaths("/setting").contains("/setting"));

        proxy.dropRequest(OpCode.removeWatches);
        watch.close();

        await().until(() ->
                count(CandidacyEvent.Disconnected.class) == 1 && count(CandidacyEvent.Connected.class) == 2);
    }

    @Test
    void outageWithoutAnyEvent_isStillReported_andTheSessionGivenUp() throws Exception {
        try (ElectionSession session = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(Duration.ofSeconds(4))
                .clientFactory(
                        (servers, timeout, watcher) -> new InspectedClient(servers, timeout, withoutLosses(watcher)))
                .start()) {
            assertThat(session.candidacy("/race").listener(events::add).start().awaitLeadership(TIMEOUT))
                    .isPresent();

            proxy.close();

            await().until(() ->
                    session.problems().stream().anyMatch(problem -> problem.cause() == Problem.Cause.UNREACHABLE));
            await().until(() -> count(CandidacyEvent.SessionLost.class) > 0);
        }
    }

    private static Watcher withoutLosses(Watcher watcher) {
        return event -> {
            if (event.getState() != KeeperState.Disconnected && event.getState() != KeeperState.Expired) {
                watcher.process(event);
            }
        };
    }
}
