package io.matriarch.cli.elect;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.leader.CandidateZnode;
import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionState;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code matriarch leader}. */
@Timeout(90)
@VerifyTier
class LeaderCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int leader(String... arguments) {
        return new CommandLine(new LeaderCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(arguments);
    }

    @Test
    void tellsTheLeaderAndTheLineBehind() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                ElectionSession session =
                        ElectionSession.builder(ensemble.connectString()).start()) {
            assertThat(leader("--servers", ensemble.connectString(), "--path", "/race"))
                    .isEqualTo(1);
            assertThat(out.toString()).contains("/race: no candidates");
            Candidacy first = session.candidacy("/race").content("a:1").start();
            Leadership leadership =
                    first.awaitLeadership(Duration.ofSeconds(20)).orElseThrow();
            CountDownLatch waits = new CountDownLatch(1);
            Candidacy second = session.candidacy("/race")
                    .content("b:2")
                    .listener(event -> {
                        if (event instanceof CandidacyEvent.Waiting) {
                            waits.countDown();
                        }
                    })
                    .start();
            assertThat(waits.await(20, TimeUnit.SECONDS)).isTrue();
            assertThat(leader("--servers", ensemble.connectString(), "--path", "/race"))
                    .isZero();
            assertThat(out.toString())
                    .contains("/race: a:1 leads", "fencing token " + leadership.fencingToken(), "  2  b:2");
            assertThat(leader("--servers", ensemble.connectString(), "/race", "--json"))
                    .isZero();
            assertThat(out.toString()).contains("\"data\":\"a:1\"},{", "\"term\":1,", "\"data\":\"b:2\"}]}");
            second.close();
            first.close();
        }
    }

    @Test
    void watch_followsAJobThatStartsLater_andTheRootListsIt() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                ElectionSession session =
                        ElectionSession.builder(ensemble.connectString()).start()) {
            String servers = "--servers=" + ensemble.connectString();
            Thread watch = new Thread(() -> leader(servers, "--path=/jobs/report", "--watch"));
            watch.start();
            try {
                await().until(() -> out.toString().contains("no candidates"));
                session.job("/jobs/report", Schedule.every(Duration.ofDays(36_500)), due -> {});
                await().until(() -> out.toString().contains("no runs yet"));
                assertThat(leader("pause", "/jobs/report", servers)).isZero();
                assertThat(leader("run", servers, "--path=/jobs/report", "--json"))
                        .isZero();
                await().untilAsserted(() -> assertThat(out.toString())
                        .contains(
                                ProcessIdentity.current() + " leads",
                                "leader since",
                                "paused since",
                                "  manual  ",
                                "\"outcome\":\"done\""));
            } finally {
                watch.interrupt();
                watch.join();
            }
            assertThat(leader(servers, "--path=/")).isEqualTo(1);
            assertThat(out.toString()).contains("/jobs/report  paused job  " + ProcessIdentity.current());
            assertThat(leader("step-down", servers, "--path=/jobs/report")).isEqualTo(1);
            assertThat(leader("step-down", servers, "--path=/jobs/report", "--for=8d"))
                    .isEqualTo(2);
            assertThat(leader("--json", "resume", servers, "--path=/jobs/report"))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("only candidate", "at most 7d", "options after 'resume'");
        }
    }

    @Test
    void leaderWhoseTaskDoesNotStop_isShownAsStuck_andNotAskedToStepDown() throws Exception {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                Candidacy stuck = Candidacy.builder(ensemble.connectString(), "/race")
                        .content("a:1")
                        .sessionTimeout(Duration.ofSeconds(4))
                        .whileLeading(leadership -> {
                            started.complete(null);
                            released.join();
                        })
                        .start()) {
            String servers = "--servers=" + ensemble.connectString();
            started.get();

            stuck.resign();

            await().until(() -> leader(servers, "/race") == 1 && out.toString().contains("a:1 is stuck"));
            leader(servers, "/");
            leader(servers, "/race", "--json");
            assertThat(out.toString()).contains("(stuck)", "\"stuckSince\":\"2");
            assertThat(leader("step-down", servers, "/race")).isEqualTo(1);
            assertThat(err.toString()).contains("is stuck");
            released.complete(null);
        }
    }

    @Test
    void noServer_isSaidAndIs2() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            assertThat(leader("--servers", address, "--timeout", "500ms", "/race"))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("no server of " + address + " responded within 500 ms");
        }
    }

    @Test
    void whereNobodyCanBeSeen_nobodyIsNotSaid() {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            String lost = ensemble.connectString() + "/missing";
            assertThat(leader("--servers", lost, "--timeout", "5s", "/race")).isEqualTo(2);
            assertThat(err.toString()).contains("create /missing");
            assertThat(out.toString()).isEmpty();
        }
    }

    /** The secret comes from a file; whoever has another is told so at once. */
    @Test
    void protectedElection_isShownToThoseWhoMaySeeIt(@TempDir Path directory) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                ElectionSession session = ElectionSession.builder(ensemble.connectString())
                        .addAuth("digest", "ann:secret")
                        .acl(ZooDefs.Ids.CREATOR_ALL_ACL)
                        .start();
                Candidacy candidacy = session.candidacy("/race").content("a:1").start()) {
            assertThat(candidacy.awaitLeadership(Duration.ofSeconds(20))).isPresent();
            Path secret = Files.writeString(directory.resolve("secret"), "ann:secret\n");
            String[] asked = {
                "--servers",
                ensemble.connectString(),
                "--path",
                "/race",
                "--timeout",
                "1h",
                "--auth",
                "digest:" + secret
            };
            assertThat(leader(asked)).isZero();
            assertThat(out.toString()).contains("a:1 leads");
            Files.writeString(secret, "ann:guessed\n");
            assertThat(leader(asked)).isEqualTo(2);
            assertThat(err.toString()).isEqualTo("matriarch leader: listing /race: no permission (NOAUTH)\n");
        }
    }

    @Test
    void whatIsPublished_reachesNoTerminalAsItIs() {
        CandidateQueueReport report = new CandidateQueueReport("/race", new PrintWriter(out), false);
        byte[] hostile = "\u001b[2Jx".getBytes(StandardCharsets.UTF_8);
        List<CandidateZnode> line = List.of(
                new CandidateZnode("/race/a-0000000001", Bytes.wrap(hostile), new Stat()),
                new CandidateZnode("/race/b-0000000002", Bytes.wrap(new byte[] {(byte) 0xff}), new Stat()));
        ElectionQueue queue = new ElectionQueue(
                "/race", line.stream().map(CandidateZnode::name).toList(), line);
        report.print(
                new LeaderView(new ElectionState(queue, null), null, null),
                Instant.ofEpochSecond(3700),
                Instant.ofEpochSecond(3600));
        assertThat(out.toString())
                .contains("?[2Jx leads", "leader since 1970-01-01 01:00:00, for 1 min 40 s", "(1 bytes of binary data)")
                .doesNotContain("\u001b");
        assertThat(out.toString().lines()).allMatch(text -> text.length() <= 100);
    }
}
