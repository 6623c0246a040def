package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Two applications send every kind of request, aimed at both subtrees and at what surrounds them. They also reconnect, and try to resume
 * each other's sessions. Each seed runs twice, with the same requests of one application and different requests of the other.
 *
 * <p>The invariant is that the first application receives the same replies and events in both runs, apart from zxids, times and session ids. It
 * therefore learns nothing that the other has stored, and the other changes nothing of its own. {@code -Dmatriarch.seeds=N} runs longer.
 */
class NonInterferenceTest {
    private static final int SEEDS = Integer.getInteger("matriarch.seeds", 40);
    private static final int FIRST_SEED = Integer.getInteger("matriarch.seed", 0);
    private static final int ROUNDS = 300;

    private final Set<OpType> succeeded = EnumSet.noneOf(OpType.class);
    private int events;

    @Test
    void repliesAndEvents_doNotDependOnTheOtherApplication() {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            assertThat(firstDifference(seed, SharedServer::new))
                    .as("seed %d", seed)
                    .isNull();
        }

        assertThat(events).isPositive();
        assertThat(ApplicationRequests.types().stream().filter(type -> !succeeded.contains(type)))
                .as("the operations that never succeeded")
                .containsExactlyInAnyOrder(OpType.RECONFIG, OpType.DELETE_CONTAINER, OpType.CREATE_SESSION);
    }

    @Test
    void withoutPrivateSubtrees_everySeedFails() {
        assertThat(IntStream.range(0, 10))
                .allMatch(seed ->
                        firstDifference(seed, () -> new SharedServer(AclChecks.ENFORCED, SharedServer.SECRET)) != null);
    }

    @Test
    void withoutASessionSecret_everySeedFails() {
        assertThat(IntStream.range(0, 10))
                .allMatch(seed ->
                        firstDifference(seed, () -> new SharedServer(AclChecks.ISOLATED, SessionPasswords.DERIVABLE))
                                != null);
    }

    private String firstDifference(int seed, Supplier<SharedServer> servers) {
        List<String> first = run(servers.get(), seed, 1);
        List<String> second = run(servers.get(), seed, 2);
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            if (!first.get(i).equals(second.get(i))) {
                return first.subList(Math.max(0, i - 2), i + 1) + " but then " + second.get(i);
            }
        }
        return first.size() == second.size() ? null : "one run has more replies";
    }

    /** Returns what the observing application has sent and received. */
    private List<String> run(SharedServer shared, int seed, int variant) {
        Random seeds = new Random(seed * 0x9E3779B97F4A7C15L);
        long own = seeds.nextLong();
        Application observer = new Application(shared, seed % 2 == 0, own);
        Application other = new Application(shared, seed % 2 != 0, seeds.nextLong() * variant);
        for (int round = 0; round < ROUNDS; round++) {
            // The leader checks the observer's writes while those of the other are pending.
            other.act(observer);
            observer.act(other);
            shared.server.settle();
            other.collect();
            observer.collect();
        }
        return observer.transcript;
    }

    private final class Application {
        final SharedServer shared;
        final String name;
        final Random random;
        final ApplicationRequests requests;
        final List<String> transcript = new ArrayList<>();
        final List<Long> zxids = new ArrayList<>(List.of(0L));
        TestClient client;
        Bytes password;
        OpType sent;
        boolean isClosed;
        int seen;

        Application(SharedServer shared, boolean isA, long seed) {
            this.shared = shared;
            this.name = isA ? "a" : "b";
            this.random = new Random(seed);
            this.requests = new ApplicationRequests(random, isA ? "/a" : "/shop/b", isA ? "/shop/b" : "/a");
            reconnect(0);
        }

        void reconnect(long sessionId) {
            client = shared.link(name);
            client.resume(sessionId, sessionId == 0 ? Bytes.EMPTY : password);
            shared.server.pass(1000); // new sessions wait after a resumption
            shared.server.settle();
            password = client.connected().passwd();
            isClosed = false;
            if (client.sessionId == 0) {
                transcript.add("expired");
                reconnect(0);
            }
        }

        void act(Application other) {
            boolean reconnects = isClosed || random.nextInt(60) == 0;
            if (reconnects) {
                reconnect(client.sessionId);
            }
            if (random.nextInt(30) == 0) {
                TestClient thief = shared.link(name);
                thief.resume(other.client.sessionId, SessionPassword.of(other.client.sessionId));
                thief.send(new Request.CloseSession());
                shared.server.settle();
            }
            // Both runs have the same number of rounds, so this is the same moment in the application's own history.
            long zxid = zxids.get(random.nextInt(zxids.size()));
            Request request = reconnects ? requests.first(zxid) : requests.next(zxid);
            transcript.add(
                    request instanceof Request.SetWatches set
                            ? set.toString().replaceFirst("=\\d+", "")
                            : request.toString());
            sent = OpType.of(request.opcode());
            client.send(request);
        }

        void collect() {
            zxids.add(shared.server.tree.lastApplied().value());
            for (List<Effect> effects = shared.server.effects; seen < effects.size(); seen++) {
                if (effects.get(seen) instanceof Effect.SendReply reply
                        && reply.link().equals(client.link)) {
                    note(reply.reply());
                } else if (effects.get(seen) instanceof Effect.CloseLink close
                        && close.link().equals(client.link)) {
                    transcript.add("closed");
                    isClosed = true;
                }
            }
        }

        private void note(Reply reply) {
            String body =
                    String.valueOf(reply.body()).replaceAll("([cmp]zxid|[cm]time|ephemeralOwner)=[1-9]\\d*", "$1");
            transcript.add(reply.xid() + " " + reply.err() + " " + body);
            if (reply.body() instanceof WatchEvent) {
                events++;
            } else if (reply.err() == ErrorCode.OK) {
                succeeded.add(sent);
            }
        }
    }
}
