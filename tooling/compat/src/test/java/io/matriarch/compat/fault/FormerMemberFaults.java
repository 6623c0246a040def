package io.matriarch.compat.fault;

import static io.matriarch.harness.await.Await.await;
import static io.matriarch.harness.ensemble.Flavor.APACHE;
import static io.matriarch.harness.ensemble.Flavor.MATRIARCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Server 1 is recovered, and servers 2 and 3 return at their old addresses with a newer history and, if the membership is dynamic, a newer
 * configuration (ZAB-20). An ensemble with a ZooKeeper voter has no ensemble ID.
 *
 * <p>The returning servers are Matriarch or ZooKeeper. Neither side's data may be overwritten.
 */
@Timeout(600)
class FormerMemberFaults {
    private static final String SHELL = "matriarch shell --servers $SELF --wait 60s ";
    private static final String FOREIGN = "belongs to another ensemble";

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private EnsembleProcess ensemble;
    private OperatorShell shell;

    static Stream<Arguments> ensembles() {
        return Stream.of(
                Arguments.of(List.of(APACHE, APACHE, APACHE), false),
                Arguments.of(List.of(APACHE, APACHE, APACHE), true),
                Arguments.of(List.of(MATRIARCH, APACHE, MATRIARCH), false),
                Arguments.of(List.of(MATRIARCH, MATRIARCH, MATRIARCH), true));
    }

    @ParameterizedTest
    @MethodSource("ensembles")
    void formerMembersNeitherJoinNorOverwriteTheSurvivor(List<Flavor> flavors, boolean isDynamic) throws Exception {
        ensemble = SERVERS.create(
                flavors.get(0) + "-" + flavors.get(1) + "-" + isDynamic,
                flavors,
                options -> options.withSetting("reconfigEnabled", String.valueOf(isDynamic))
                        .withJvmFlag("-Dzookeeper.skipACL=yes"));
        shell = new OperatorShell(ensemble);
        try {
            loseMajority(isDynamic);
            shell.run(1, "matriarch recover \"$CFG\" --yes; cp \"$CFG\" alone.cfg");
            returnWhileTheyAreListed();
            returnWhileTheSurvivorIsAlone();
            if (!isDynamic) {
                returnAfterRegrowth();
            }
            assertThat(shell.run(2, "matriarch log \"$DATA\""))
                    .as("the former member's own history")
                    .contains("/lost");
            assertThat(Long.parseLong(shell.run(2, "cat \"$DATA\"/version-2/acceptedEpoch")
                            .strip()))
                    .isLessThan(10_000);
        } finally {
            ensemble.close();
        }
    }

    private void loseMajority(boolean isDynamic) throws Exception {
        ensemble.startAll(Addresses.START_BOUND);
        shell.run(1, SHELL + "create /kept");
        assertThat(shell.run(1, "! matriarch recover \"$CFG\" --yes --force")).contains("is running");
        ensemble.server(1).kill();
        shell.run(2, SHELL + "create /lost");
        if (isDynamic) {
            shell.run(
                    2,
                    SHELL + "reconfig -add 'server.9=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next()
                            + ":observer;" + FreePorts.next() + "'");
        }
        assertThat(shell.run(1, "! matriarch recover \"$CFG\" --yes --servers $SERVERS"))
                .contains("is serving clients");
        ensemble.server(3).kill();
        await().atMost(Addresses.START_BOUND)
                .until(() -> ensemble.server(2).status().isEmpty());
        assertThat(shell.run(1, "! matriarch recover \"$CFG\" --yes")).contains("Cannot compare server 2");
        ensemble.server(2).kill();
    }

    /** As with a zoo.cfg that was not changed. The survivor is looking while the two elect a leader. */
    private void returnWhileTheyAreListed() throws Exception {
        ensemble.server(2).start();
        ensemble.server(3).start();
        ensemble.awaitServing(Addresses.START_BOUND);
        shell.run(1, "cp \"$CFG\".former \"$CFG\"");
        ServerProcess survivor = ensemble.server(1);
        survivor.startAs(MATRIARCH);
        awaitInLog(survivor, FOREIGN, 1);
        assertThat(shell.run(2, SHELL + "ls /")).contains("lost");
        ensemble.server(3).kill();
        await().atMost(Addresses.START_BOUND)
                .until(() -> ensemble.server(2).status().isEmpty());
        awaitInLog(survivor, "only server 1 is available", count(survivor, "only server 1 is available") + 1);
        assertThat(ensemble.running())
                .allSatisfy(server -> assertThat(server.status()).isEmpty());
        survivor.kill();
        ensemble.server(2).kill();
    }

    private void returnWhileTheSurvivorIsAlone() throws Exception {
        shell.run(1, "cp alone.cfg \"$CFG\"");
        ensemble.server(1).startAs(APACHE);
        assertThat(shell.run(1, SHELL + "ls /"))
                .as("ZooKeeper on the recovered files")
                .contains("kept");
        ensemble.server(1).stop();
        ensemble.server(1).startAs(MATRIARCH);
        ensemble.server(1).awaitServing(Addresses.START_BOUND);
        ServerProcess former = ensemble.server(2);
        String sign = former.flavor() == APACHE ? "n.sid:1, n.state:LEADING" : "no leader for";
        long before = count(former, sign);
        former.start();
        awaitInLog(former, sign, before + 2);
        assertThat(former.status()).isEmpty();
        assertThat(shell.run(1, SHELL + "ls /")).contains("kept").doesNotContain("lost");
        assertThat(shell.run(1, SHELL + "get /zookeeper/config"))
                .contains("server.1")
                .doesNotContain("server.2", "server.9");
        former.kill();
    }

    private void returnAfterRegrowth() throws Exception {
        shell.run(1, "cp \"$CFG\".former \"$CFG\"; systemctl restart matriarch");
        shell.run(3, "mv \"$DATA\"/version-2 \"$DATA\"/lost; systemctl start matriarch");
        shell.run(3, SHELL + "create /new");
        ServerProcess survivor = ensemble.server(1);
        long before = count(survivor, FOREIGN);
        ensemble.server(2).start();
        awaitInLog(survivor, FOREIGN, before + 1);
        assertThat(shell.run(3, SHELL + "ls /")).contains("kept", "new").doesNotContain("lost");
        assertThat(ensemble.server(2).status()).isEmpty();
    }

    private static void awaitInLog(ServerProcess server, String text, long times) {
        await(text).atMost(Addresses.START_BOUND).until(() -> count(server, text) >= times);
    }

    private static long count(ServerProcess server, String text) throws IOException {
        return Files.readString(server.log())
                .lines()
                .filter(line -> line.contains(text))
                .count();
    }
}
