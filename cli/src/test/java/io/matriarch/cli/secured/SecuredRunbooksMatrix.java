package io.matriarch.cli.secured;

import static io.matriarch.cli.secured.SecuredEnsemble.DATA;
import static io.matriarch.cli.secured.SecuredEnsemble.ZNODE;
import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.runbook.RunbookStep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

/** Executes each runbook on a new ensemble of each {@link SecurityMode}. The part "secured-all" of bin/release-check runs this class. */
@ParameterizedClass(name = "{0}")
@MethodSource("io.matriarch.cli.secured.SecuredFixture#modes")
@Timeout(900)
class SecuredRunbooksMatrix {
    /** A recovery waits this long. */
    private static final String SHORT_LEASES = "maxSessionTimeout=20000";

    private static final String BACK_UP = "matriarch backup --to \"$BACKUP\"";

    @Parameter
    SecurityMode mode;

    @TempDir
    Path directory;

    private SecuredEnsemble ensemble;
    private Terminal terminal;

    private void start(String settings) throws Exception {
        ensemble = new SecuredEnsemble(mode, directory);
        terminal = ensemble.terminal;
        ensemble.start(settings);
    }

    @AfterEach
    void stop() {
        ensemble.close();
    }

    private static List<RunbookStep> steps(String heading) {
        return RunbookStep.parse(
                Inventory.read("docs/guide/disaster-recovery.md") + Inventory.read("docs/guide/standalone.md"),
                heading,
                3);
    }

    private String execute(List<RunbookStep> steps) throws IOException {
        List<String> outputs = new ArrayList<>();
        for (RunbookStep step : steps) {
            outputs.add(terminal.onServer(step.sid(), step.scriptAfter(outputs)));
        }
        return String.join("", outputs);
    }

    /** Checks that three voters serve the owner's data, and still protect it. */
    private void assertRecovered() throws Exception {
        ensemble.awaitServing();
        for (int sid : SecuredEnsemble.IDS) {
            try (RawClient owner = ensemble.owner.connect(sid);
                    RawClient stranger = ensemble.stranger.connect(sid)) {
                assertThat(owner.getData(ZNODE, false, null)).asString(UTF_8).isEqualTo(DATA);
                assertThatThrownBy(() -> stranger.getData(ZNODE, false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
        }
        assertThat(ensemble.admin.attempt("ensemble status").output()).contains("3 of 3 voters serving");
    }

    private void loseDisk(int sid) throws IOException {
        terminal.onServer(sid, "systemctl stop matriarch; rm -r \"$DATA\"/version-2");
    }

    @Test
    @Covers("runbook Deleted subtree")
    void deletedSubtree() throws Exception {
        start("");
        ensemble.admin.run("shell deleteall /app");
        assertThat(ensemble.read("/app")).isNull();
        execute(steps("Deleted subtree"));
        assertRecovered();
    }

    @Test
    @Covers({"runbook Lost quorum", "command recover"})
    void lostQuorum() throws Exception {
        start("reconfigEnabled=false\n" + SHORT_LEASES);
        loseDisk(2);
        loseDisk(3);
        execute(steps("Lost quorum"));
        assertRecovered();
    }

    /** With reconfiguration, the runbook refers to the steps that {@code recover} prints. */
    @Test
    void lostQuorumWithReconfiguration() throws Exception {
        start("");
        loseDisk(2);
        loseDisk(3);
        ensemble.stopServer(1);
        String output = terminal.paste(terminal.serverFlags()
                + "matriarch recover --context admin.properties --yes --no-wait server1/zoo.cfg");
        for (String step : output.substring(output.indexOf("Next steps")).split("\n\\s*\\d+\\. ")) {
            List<String> lines = step.lines().map(String::strip).toList();
            Matcher started = Pattern.compile("^Start server (\\d)").matcher(step);
            if (started.find()) {
                int sid = Integer.parseInt(started.group(1));
                if (sid != 1) {
                    ensemble.configure(
                            sid,
                            lines.stream()
                                    .filter(line -> line.startsWith("server."))
                                    .collect(Collectors.joining("\n")));
                }
                ensemble.startServer(sid);
            }
            if (step.startsWith("Start server 1") || step.startsWith("When it is serving")) {
                ensemble.awaitServing();
            }
            // These members share a host, so "member add" asks for their client addresses.
            terminal.paste(lines.stream()
                    .filter(line -> line.startsWith("matriarch "))
                    .map(line ->
                            line.startsWith("matriarch member") ? line + " --servers " + ensemble.addresses() : line)
                    .collect(Collectors.joining("\n")));
        }
        assertRecovered();
    }

    @Test
    @Covers("runbook All disks lost")
    void allDisksLost() throws Exception {
        start(SHORT_LEASES);
        terminal.onServer(1, BACK_UP);
        ensemble.create("/app/lost");
        for (int sid : SecuredEnsemble.IDS) {
            loseDisk(sid);
        }
        execute(steps("All disks lost"));
        assertRecovered();
        assertThat(ensemble.read("/app/lost")).isNull();
        terminal.onServer(1, BACK_UP + " --allow-restored");
    }

    @Test
    @Covers({"runbook Lost disk", "command set-aside"})
    void lostDisk() throws Exception {
        start("");
        terminal.onServer(
                3,
                "systemctl stop matriarch; matriarch set-aside \"$CFG\"; ls \"$DATA\"/version-2/former.*; rm -r \"$DATA\"");
        execute(steps("Lost disk"));
        assertRecovered();
    }

    @Test
    @Covers("runbook Damaged file")
    void damagedFile() throws Exception {
        start("");
        assertRecovered();
        ensemble.stopServer(3);
        Path log;
        try (Stream<Path> files = Files.list(ensemble.dataDir(3).resolve("version-2"))) {
            log = files.filter(file -> file.getFileName().toString().startsWith("log."))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
        byte[] bytes = Files.readAllBytes(log);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(DATA)] = 0;
        Files.write(log, bytes);
        assertThat(execute(steps("Damaged file"))).contains(log.getFileName().toString());
        assertRecovered();
    }

    /** The disk only has old snapshots here. RunbookFaults fills a real one. */
    @Test
    @Covers({"runbook Full disk", "command purge"})
    void fullDisk() throws Exception {
        start("");
        for (int i = 0; i < 5; i++) {
            ensemble.owner.connect(3).close();
            ensemble.admin.get(ensemble.adminUrl(3) + "/commands/snapshot").ok();
        }
        assertThat(execute(steps("Full disk"))).contains("removing");
        assertRecovered();
    }

    @Test
    @Covers("runbook Full heap")
    void fullHeap() throws Exception {
        start("treeHeapPercent=1");
        assertThatThrownBy(this::addJobs).isInstanceOf(KeeperException.BadArgumentsException.class);
        assertThat(execute(steps("Full heap"))).contains("/app/jobs");
        assertRecovered();
        addJobs();
    }

    private void addJobs() throws Exception {
        ensemble.create("/app/jobs");
        try (RawClient client = ensemble.owner.connect()) {
            for (int i = 0; i < 50; i++) {
                client.create("/app/jobs/" + i, new byte[100_000], ensemble.ownerAcl(), CreateMode.PERSISTENT);
            }
        }
    }

    @Test
    @Covers({"runbook Shrinking to one server", "runbook Growing to three servers"})
    void shrinkingAndGrowing() throws Exception {
        start("reconfigEnabled=false\nstandaloneEnabled=true");
        execute(steps("Shrinking to one server"));
        assertThat(ensemble.admin.word(1, "srvr")).contains("standalone");
        execute(steps("Growing to three servers"));
        assertRecovered();
    }

    @Test
    @Covers({"runbook Rolling restart", "command ensemble rolling-restart"})
    void rollingRestart() throws Exception {
        start("");
        List<Long> before = ensemble.pids();
        terminal.onServer(
                1, "matriarch ensemble rolling-restart --restart-command 'ID={id} systemctl restart matriarch'");
        assertThat(ensemble.pids()).doesNotContainAnyElementsOf(before);
        assertRecovered();
    }

    @Test
    @Covers({"runbook Changing the membership", "verb reconfig"})
    void membership() throws Exception {
        start("");
        String observer = ensemble.memberLine(4, "observer");
        ensemble.admin.run("shell reconfig -add", observer);
        ensemble.configure(4, ensemble.memberLines() + observer);
        ensemble.startServer(4);
        ensemble.awaitServing();
        ensemble.admin.run("shell reconfig -add", ensemble.memberLine(4, "participant"));
        await().until(() -> ensemble.admin.word(4, "srvr"), text -> text.contains("follower"));
        ensemble.admin.run("shell reconfig -remove 4");
        ensemble.stopServer(4);
        assertRecovered();
    }

    @Test
    @Covers({"command member add", "command member replace", "command member remove"})
    void memberCommands() throws Exception {
        start("");
        // Members that share a host cannot be discovered.
        String all = String.join(",", ensemble.addresses(), ensemble.address(4), ensemble.address(5));
        for (int sid : List.of(4, 5)) {
            ensemble.configure(sid, ensemble.memberLines() + ensemble.memberLine(sid, "observer"));
            ensemble.startServer(sid);
            ensemble.admin.run(
                    sid == 4 ? "member add" : "member replace 4",
                    ensemble.memberLine(sid, "participant"),
                    "--servers",
                    all);
            assertThat(ensemble.read("/zookeeper/config")).contains(ensemble.memberLine(sid, "participant"));
        }
        ensemble.admin.run("member remove 5");
        ensemble.stopServer(4);
        ensemble.stopServer(5);
        assertRecovered();
    }

    /** A stopped server looks like a ZooKeeper installation, so the command prints the steps of a migration. */
    @Test
    @Covers("command adopt")
    void adopt() throws Exception {
        start("");
        ensemble.stopServer(3);
        Files.writeString(ensemble.home(3).resolve("java.env"), terminal.serverFlags());
        // This installation has no zkServer.sh, so the start command is not tried, and the outcome is unknown.
        String plan = terminal.paste(
                "matriarch adopt --json --release 3.9.5 --context admin.properties server3/zoo.cfg || [ $? = 2 ]");
        ensemble.startServer(3);
        ensemble.awaitServing();
        String script = new JsonMapper()
                .readTree(plan).get("steps").findValuesAsString("command").stream()
                        .filter(command -> command.matches(".*matriarch (ensemble|shell) .*"))
                        .distinct()
                        .collect(Collectors.joining("\n"));
        assertThat(terminal.paste(script)).contains("2 of 3 voters remain", "equal at zxid");
    }
}
