package io.matriarch.cli.elect;

import static io.matriarch.admin.HttpGet.get;
import static io.matriarch.cli.elect.ElectFixture.IDLE;
import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code elect --cron} and {@code --no-wait}. Jobs catch up on past years, so that no test waits for a scheduled time. */
@Timeout(120)
@VerifyTier
class ElectCronTest {
    private final ZonedDateTime newYear =
            ZonedDateTime.now(ZoneOffset.UTC).withDayOfYear(1).truncatedTo(ChronoUnit.DAYS);

    @RegisterExtension
    final ElectFixture fixture = new ElectFixture();

    private void jobExistsSince(Instant since) throws Exception {
        create("", "");
        create("/runs", "");
        create("/since", since.toString());
    }

    private void create(String child, String text) throws Exception {
        ZooKeeper client = new ZooKeeper(fixture.ensemble().connectString(), 30_000, event -> {});
        try {
            byte[] data = text.getBytes(StandardCharsets.UTF_8);
            client.create(ElectFixture.PATH + child, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } finally {
            client.close();
        }
    }

    private RunningElect job(String script, String... more) throws Exception {
        List<String> options =
                new ArrayList<>(List.of("--cron", "@yearly", "--time-zone", "UTC", "--missed-runs", "all"));
        options.addAll(List.of(more));
        return fixture.elect(script, options.toArray(String[]::new));
    }

    private String leader(String... options) {
        StringWriter out = new StringWriter();
        List<String> line =
                new ArrayList<>(List.of("--servers", fixture.ensemble().connectString(), "--path", ElectFixture.PATH));
        line.addAll(List.of(options));
        new CommandLine(new LeaderCommand()).setOut(new PrintWriter(out)).execute(line.toArray(String[]::new));
        return out.toString();
    }

    @Test
    void eachTimeRunsOnce_andLeaderShowsTheExitCodes() throws Exception {
        jobExistsSince(newYear.minusYears(2).minusDays(1).toInstant());
        String script = "echo runs $MATRIARCH_SCHEDULED_TIME; case $MATRIARCH_SCHEDULED_TIME in "
                + (newYear.getYear() - 1) + "*) exit 7 ;; esac";
        RunningElect first = job(script, "--metrics", "127.0.0.1:0");
        String port = first.await("on port (\\d+)").group(1);
        for (int back = 2; back >= 0; back--) {
            assertThat(first.await("^runs (.*)").group(1))
                    .isEqualTo(newYear.minusYears(back).toInstant().toString());
        }
        first.await("exited with status 0");
        await().untilAsserted(() -> assertThat(get(port, "/metrics").body().lines())
                .containsOnlyOnce(
                        "# TYPE matriarch_job_runs_seconds summary",
                        "matriarch_job_runs_seconds_count{name=\"/election\",outcome=\"success\"} 2",
                        "matriarch_job_runs_seconds_count{name=\"/election\",outcome=\"failure\"} 1"));
        first.process().destroy();
        first.status();

        JsonNode runs = new ObjectMapper().readTree(leader("--json")).path("runs");
        assertThat(runs.findValuesAsString("exitCode")).containsExactly("0", "7", "0");
        assertThat(runs.findValuesAsString("outcome")).containsExactly("done", "failed", "done");
        assertThat(leader())
                .containsPattern((newYear.getYear() - 1) + "-01-01 00:00:00 .* failed +7 +process \\d+ on ");
    }

    @Test
    void aRunThatIsStoppedCountsAsAbandoned_andIsRetriedOnRequest() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        RunningElect first = job("trap 'exit 0' TERM; echo runs; " + IDLE);
        first.await("^runs$");
        RunningElect second = job("echo runs $MATRIARCH_SCHEDULED_TIME", "--retry-abandoned", "1");
        first.process().destroy();
        first.await("was stopped, and exited with status 0");
        assertThat(first.status()).isZero();
        assertThat(second.await("^runs (.*)").group(1))
                .isEqualTo(newYear.toInstant().toString());
        assertThat(leader()).contains("abandoned", "leads");
    }

    @Test
    void aRunIsKilledWhenTheLeaseEnds_ifItsRetryIsThenDue() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        RunningElect only = job("trap '' TERM; echo runs; " + IDLE, "--grace", "1h", "--retry-abandoned", "1");
        only.await("^runs$");
        fixture.ensemble().kill(1);
        only.await("was killed");
    }

    @Test
    void aRunFinishesWithoutServers(@TempDir Path directory) throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        Path done = directory.resolve("done");
        RunningElect only =
                job("echo runs; until [ -e " + done + " ]; do sleep 0.1; done; exit 3", "--metrics", "127.0.0.1:0");
        String port = only.await("on port (\\d+)").group(1);
        only.await("^runs$");
        fixture.ensemble().kill(1);
        // The session reports an outage only after the lease has ended.
        await().untilAsserted(() ->
                assertThat(get(port, "/metrics").body()).containsPattern("matriarch_session_problems\\{[^}]*} [1-9]"));
        Files.createFile(done);
        assertThat(only.await("the run for \\S+ (.*)").group(1)).isEqualTo("exited with status 3");
    }

    @Test
    void sigtermShortensTheReservation_becauseAKillMayFollow() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        RunningElect only = job("trap '' TERM; echo runs; " + IDLE, "--grace", "1h");
        only.await("^runs$");
        only.process().destroy();
        ZooKeeper client = new ZooKeeper(fixture.ensemble().connectString(), 30_000, event -> {});
        try {
            await().untilAsserted(() -> {
                byte[] reserved = client.getData(ElectFixture.PATH + "/reserved", false, null);
                String millis = new String(reserved, StandardCharsets.UTF_8).split(" ", -1)[2];
                assertThat(Long.parseLong(millis)).isLessThan(60_000);
            });
        } finally {
            client.close();
        }
        assertThat(leader()).contains("running").doesNotContain("reserved");
        only.process().destroyForcibly();
    }

    @Test
    void theNextTimeIsInTheZoneOfTheJob() throws Exception {
        ZoneOffset zone = ZoneOffset.ofHoursMinutes(1, 17);
        jobExistsSince(Instant.now());
        create("/zone", zone.getId());
        String next = fixture.elect("true", "--cron", "@yearly")
                .await("next scheduled time is (\\S+)")
                .group(1);
        assertThat(Instant.parse(next).atZone(zone).toLocalTime()).hasToString("00:00");
    }

    @Test
    void leaderNamesTheReservationOfARunWithoutAnInstance() throws Exception {
        create("", "");
        create("/since", "");
        String run = "2020-01-01T00:00:00Z 2020-01-01T00:00:01Z ";
        create("/runs", run + "0 running process 1 on lost\n");
        create("/reserved", run + "86400000 0 -");
        assertThat(leader())
                .contains("unknown", "process 1 on lost has died", "delete /election/reserved")
                .doesNotContain("running");
    }

    @Test
    void aRunIsStoppedAtItsTimeLimit() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        job("trap 'exit 0' TERM; " + IDLE, "--time-limit", "500ms").await("time limit");
        await().untilAsserted(() -> assertThat(leader()).contains("timed out"));
    }

    @Test
    void aRunThatIsKilledAtItsTimeLimit_needsNoRestart() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        RunningElect only = job("trap '' TERM; echo runs $$; " + IDLE, "--time-limit", "2s");
        long command = Long.parseLong(only.await("^runs (.*)").group(1));
        // The run waits for the report of its guard, and so outlasts its time to stop.
        List<ProcessHandle> guards =
                only.process().children().filter(one -> one.pid() != command).toList();
        try {
            guards.forEach(guard ->
                    ProcessCommand.shell("kill -s STOP " + guard.pid()).run().checked());
            assertThat(only.await("restart this process|was killed").group()).isEqualTo("was killed");
        } finally {
            guards.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void aHostThatCannotStartAProgramLeavesTheNextRunToAnother() throws Exception {
        jobExistsSince(newYear.minusYears(1).minusDays(1).toInstant());
        job("exec /no/such/program").await("another instance gets the next run");
        await().untilAsserted(() -> assertThat(leader()).contains("127").doesNotContain("leads"));
    }

    @Test
    void aStopDoesNotWaitForAServer() throws Exception {
        jobExistsSince(newYear.minusDays(1).toInstant());
        RunningElect only = new RunningElect(
                List.of(
                        "--servers",
                        fixture.ensemble().connectString(),
                        "--path",
                        ElectFixture.PATH,
                        "--session-timeout",
                        "10m",
                        "--cron",
                        "@yearly",
                        "--time-zone",
                        "UTC"),
                "exit 5");
        try {
            only.await("exited with status 5");
            fixture.ensemble().kill(1);
            only.process().destroy();
            only.await("without a server.*abandoned");
            assertThat(only.status()).isZero();
        } finally {
            only.kill();
        }
    }

    @Test
    void noWaitSkipsWhileAnotherInstanceLeads_andFailsWithoutServers() throws Exception {
        RunningElect holder = fixture.elect("echo runs; " + IDLE, "--no-wait");
        holder.await("^runs$");
        assertThat(fixture.elect("exit 1", "--no-wait").status()).isZero();
        assertThat(fixture.elect("exit 1", "--no-wait", "--skip-exit-code", "9").status())
                .isEqualTo(9);
        holder.process().destroy();
        holder.status();
        assertThat(fixture.elect("exit 1", "--no-wait").status()).isOne();

        fixture.ensemble().kill(1);
        RunningElect alone = fixture.elect("exit 1", "--no-wait");
        alone.await("--no-wait");
        assertThat(alone.status()).isEqualTo(2);
    }
}
