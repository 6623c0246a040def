package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Tests that an instance drains and hands over at an operator's request or while it is unavailable, and leads again later. */
@VerifyTier
class StepDownTest extends ApplicationFixture {
    private static final String BOTH = "matriarch.candidate.step-down-when=broken,refusing-traffic";

    static class Job {
        @Autowired
        Journal journal;

        @ScheduledOnce(name = "job", every = "50ms")
        public void run() {
            journal.add("job");
            journal.hang();
        }
    }

    @Test
    void operatorsRequest_interruptsCallsAsAShutdownDoes_andWaitsForThem() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class).properties("matriarch.candidate.shutdown-timeout=10m"));
        Candidacy rival = rival(path);
        CompletableFuture<Void> call = hangIn(context);
        Leadership leadership = requestStepDown(context);
        journal.await("interrupted");
        assertStillHeld(leadership);
        journal.release();
        call.join();
        journal.await("rival leads");
        assertThat(journal.entries()).containsSubsequence("ended", "rival leads");
        rival.close();
        eventually(() -> assertThat(context.getBean(Guarded.class).leadership()).isPresent());
    }

    @Test
    void drain_letsRunningCallsAndTheirNestedCallsFinish() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class).properties(BOTH));
        Guarded guarded = context.getBean(Guarded.class);
        guarded.run(() -> {
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            guarded.run(() -> journal.add("nested"));
        });
        guarded.run(() -> journal.add("new"));
        assertThat(journal.entries()).containsExactly("nested");
    }

    @Test
    void drain_admitsCallsOnOtherThreads_whichCannotProlongIt() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class).properties(BOTH, "matriarch.candidate.shutdown-timeout=10m"));
        Guarded guarded = context.getBean(Guarded.class);
        guarded.run(() -> {
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
            inThread(() -> guarded.run(() -> journal.add("part"))).join();
            assertThat(journal.entries()).contains("part");
            CompletableFuture<Void> _ = inThread(() -> guarded.run(() -> guarded.run(() -> {
                journal.add("late");
                journal.hang();
            })));
            journal.await("late");
        });
        assertThat(guarded.leadership())
                .as("a call that overlaps only late calls")
                .isEmpty();
        journal.release();
        awaitCandidates(path, 0);
    }

    @Test
    void job_isInterruptedOnlyIfTheInstanceStaysUnavailable() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Job.class).properties(BOTH, "matriarch.candidate.shutdown-timeout=2s"));
        journal.await("job");
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        // A job that was being closed would be interrupted later, and its replacement would have joined by now.
        assertStillHeld(awaitLeadership(rival(path + "-other")));
        ZooKeeper client = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        assertThat(client.getChildren(path + "-jobs/job/instances", false)).hasSize(1);
        assertThat(journal.entries()).doesNotContain("interrupted");
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        journal.await("interrupted");
    }

    @Test
    void job_staysOutAfterAStepDown_althoughTheInstanceRecovers() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Job.class).properties(BOTH));
        journal.release();
        journal.await("job");
        String election = path + "-jobs/job/instances";
        String request = new HandoverRequest(0, OptionalLong.empty(), Duration.ofHours(1)).name();
        ZooKeeper operator = closeLater(new ZooKeeper(ensemble.connectString(), 10_000, event -> {}));
        operator.create(election + "/" + request, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        awaitCandidates(election, 0);
        AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
        awaitCandidates(path, 0);
        AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
        assertStillHeld(awaitLeadership(context.getBean(Candidacy.class)));
        rival(election);
        assertThat(operator.getChildren(election, false)).hasSize(1);
    }

    @Test
    void drain_endsAtTheShutdownTimeout() throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class).properties(BOTH, "matriarch.candidate.shutdown-timeout=100ms"));
        CompletableFuture<Void> _ = hangIn(context);
        AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
        journal.await("interrupted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unavailableInstance_drains_leaves_andRejoins(boolean isBroken) throws Exception {
        ConfigurableApplicationContext context =
                runLeader(application(Guarded.class, Job.class).properties(BOTH));
        CompletableFuture<Void> call = hangIn(context);
        journal.await("job");
        AvailabilityChangeEvent.publish(context, isBroken ? LivenessState.BROKEN : ReadinessState.REFUSING_TRAFFIC);
        assertThat(admitsNewWork(context)).isFalse();
        assertStillHeld(awaitLeadership(context.getBean(Candidacy.class)));
        journal.release();
        call.join();
        awaitCandidates(path, 0);
        awaitCandidates(path + "-jobs/job/instances", 0);
        assertThat(journal.entries()).doesNotContain("interrupted");
        journal.add("recovered");
        AvailabilityChangeEvent.publish(context, isBroken ? LivenessState.CORRECT : ReadinessState.ACCEPTING_TRAFFIC);
        eventually(() -> assertThat(context.getBean(Guarded.class).leadership()).isPresent());
        eventually(() -> assertThat(journal.entries()).containsSubsequence("recovered", "job"));
    }

    @Test
    void availability_isIgnoredByDefault() throws Exception {
        ConfigurableApplicationContext context = runLeader(application(Guarded.class));
        AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        assertThat(context.getBean(Guarded.class).leadership()).isPresent();
    }

    static class WaitingRunner {
        @Bean
        CommandLineRunner runner(ApplicationContext context, Candidacy candidacy, Guarded guarded) {
            return arguments -> {
                AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
                awaitLeadership(candidacy);
                assertThat(guarded.leadership()).isPresent();
            };
        }
    }

    @Test
    void refusingTraffic_isIgnoredDuringStartup() {
        run(application(WaitingRunner.class, Guarded.class).properties(BOTH));
    }

    @Test
    void priority_appliesToElectionsAndJobs() throws Exception {
        Candidacy leader = rival(path);
        awaitLeadership(leader);
        rival(path);
        ConfigurableApplicationContext context =
                run(application(Job.class).properties("matriarch.candidate.priority=4711"));
        awaitCandidates(path, 3);
        assertThat(awaitCandidates(path + "-jobs/job/instances", 1).get(0)).contains("4711");
        leader.close();
        awaitLeadership(context.getBean(Candidacy.class));
    }

    @ParameterizedTest
    @CsvSource({"priority, 10000", "priority, -1", "step-down-when, tired"})
    void invalidValue_failsStartup(String key, String value) {
        assertThat(startupFailure(application().properties("matriarch.candidate." + key + "=" + value)))
                .contains(key, value);
    }
}
