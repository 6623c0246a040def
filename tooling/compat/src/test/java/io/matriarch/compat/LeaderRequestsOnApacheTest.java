package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.ReleaseTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooDefs.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code matriarch leader} and its subcommands on a ZooKeeper server, under an ACL. */
@Timeout(240)
@ReleaseTier
class LeaderRequestsOnApacheTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static String run(int exit, String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        assertThat(run.exit()).as("%s", run.output()).isEqualTo(exit);
        return String.join("\n", run.output());
    }

    @Test
    void protectedJob_isPausedRunAndMoved(@TempDir Path directory) throws Exception {
        EnsembleProcess ensemble = SERVERS.start("operated", List.of(Flavor.APACHE), options -> options);
        String servers = "--servers=" + ensemble.connectString();
        String auth = "--auth=digest:" + Files.writeString(directory.resolve("secret"), "ann:secret");
        try (ElectionSession session = ElectionSession.builder(ensemble.connectString())
                .addAuth("digest", "ann:secret")
                .acl(Ids.CREATOR_ALL_ACL)
                .start()) {
            Schedule rare = Schedule.every(Duration.ofDays(36_500));
            ScheduledJob first = session.job("/report", rare, due -> {});
            await().until(() -> first.leadership().isPresent());
            ScheduledJob second = session.job("/report", rare, due -> {});
            assertThat(run(2, "leader", "pause", servers, "--path=/report")).contains("NOAUTH");
            for (String action : List.of("pause", "run", "step-down")) {
                run(0, "leader", action, servers, auth, "--path=/report");
            }
            assertThat(first.leadership()).isEmpty();
            await().until(() -> second.leadership().isPresent());
            assertThat(run(0, "leader", servers, auth, "--path=/report")).contains("paused since", "manual");
            assertThat(run(0, "leader", "resume", servers, auth, "--path=/report"))
                    .contains("continues");
        }
    }
}
