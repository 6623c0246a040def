package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** The commands against real servers. */
@Timeout(120)
@VerifyTier
class StatusCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... args) {
        out.getBuffer().setLength(0);
        return new CommandLine(new EnsembleCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(args);
    }

    @Test
    void statusAndSafeToStopFollowWhatHappens() {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            String servers = ensemble.connectString();
            TestServer leader = ensemble.leader();
            run("status", "--servers", servers);
            assertThat(out.toString())
                    .containsPattern("^Server " + leader.sid() + " leads epoch \\d+; 3 of 3 voters serving\n")
                    .contains("If server " + leader.sid() + " failed now, server ");
            assertThat(run("safe-to-stop", "1", "--servers", servers)).isZero();
            assertThat(out.toString()).startsWith("yes: ");

            // The relay in front of a killed server accepts connections and closes them, which does not prove that the
            // server is down.
            leader.kill();
            TestServer next = ensemble.leader();
            assertThat(run("status", "--servers", servers)).as("%s", out).isEqualTo(2);
            assertThat(out.toString())
                    .containsPattern("^Server " + next.sid() + " leads epoch \\d+; 2 of 3 voters serving\n")
                    .contains("WARNING: server " + leader.sid() + " did not respond")
                    .doesNotContain("would lose its quorum");
            assertThat(run("safe-to-stop", Long.toString(next.sid()), "--servers", servers))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("unknown: without server " + next.sid());
        }
    }

    @Test
    void oneServerOfThreeTellsWhatItKnows() {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            ensemble.leader();
            for (TestServer server : ensemble.servers()) {
                run("status", "--servers", server.connectString());
                assertThat(out.toString())
                        .matches("(?s)Server \\d leads epoch \\d.*")
                        .doesNotContain("No leader", "writes are not possible", "would lose its quorum");
            }
        }
    }

    @Test
    void aStandaloneServerIsHealthy() {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            TestServer server = ensemble.server(1);
            assertThat(run("status", "--servers", server.connectString()))
                    .as("%s", out)
                    .isZero();
            assertThat(out.toString())
                    .startsWith("The server at " + server.connectString() + " is standalone and serving\n")
                    .contains("  standalone  yes ")
                    .doesNotContain("WARNING");
            assertThat(run("safe-to-stop", "1", "--servers", server.connectString()))
                    .isEqualTo(1);
            assertThat(out.toString()).startsWith("no: it is a standalone server");
            assertThat(run("rolling-restart", "--servers", server.connectString()))
                    .isEqualTo(2);
        }
    }

    @Test
    void whoIsNotThereOrNotKnownIsNotJudged() {
        assertThat(run("safe-to-stop", "1", "--servers", "127.0.0.1:1")).isEqualTo(2);
        assertThat(run("status", "--servers", "127.0.0.1:1")).isEqualTo(2);
        assertThat(out.toString())
                .isEqualTo("No server responded: the state of the ensemble is unknown\n\n"
                        + "WARNING: 127.0.0.1:1 did not respond: Connection refused\n");
        assertThat(run("rolling-restart", "--servers", "127.0.0.1:1")).isEqualTo(2);
        assertThat(err.toString()).contains("no server responded: 127.0.0.1:1: Connection refused");
        assertThat(run("safe-to-stop", "1", "--json", "--servers", "127.0.0.1:1"))
                .isEqualTo(2);
        assertThat(out.toString()).contains("{\"safe\":null,\"sid\":1,\"reason\":\"no server responded");
        assertThat(run("safe-to-stop", "1")).isEqualTo(2);
        assertThat(err.toString()).contains("unknown: no server responded", "--servers or --config is missing");
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            assertThat(run("safe-to-stop", "9", "--servers", ensemble.connectString()))
                    .isEqualTo(2);
            assertThat(err.toString()).contains("server 9 is not among the queried servers");
        }
    }
}
