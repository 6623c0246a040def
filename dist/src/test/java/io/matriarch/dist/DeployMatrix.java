package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code deploy} from the tarball against one loopback host. {@code dist/debian} has the test with several real hosts. */
@EnabledOnOs(OS.LINUX)
class DeployMatrix extends LocalDeployment {
    private static final String HOST = "ensemble/local/127.0.0.1";

    private void describe(String field, String value) throws IOException {
        Path file = work.resolve("ensemble/ensemble.json");
        Files.writeString(
                file,
                Files.readString(file)
                        .replaceFirst("(?m)\"" + field + "\" : .*,$", "\"" + field + "\" : " + value + ","));
    }

    /** Lists every file except the server's data and logs, with its time of change. */
    private String files() {
        return run(
                "find ensemble -type f ! -path '*/data/*' ! -path '*/logs/*' ! -path '*/matriarch/*/*' -printf '%p %C@\\n' | sort");
    }

    @Test
    void aChange_isPlanned_confirmed_checked_andUndoneIfTheServerDoesNotReturn() throws Exception {
        followPrintedSteps("--plaintext 127.0.0.1");
        run("matriarch deploy && mkdir stale && cp -a ensemble/[a-k]* ensemble/[m-z]* stale");
        String files = files();
        assertThat(run("matriarch deploy 2>&1")).contains("Nothing to change");
        assertThat(files()).isEqualTo(files);
        ProcessHandle first = server(1).orElseThrow();

        describe("heap", "\"300m\"");
        run("echo maxClientCnxns=77 >> " + HOST + "/conf/zoo.cfg");
        files = files();
        assertThat(run("matriarch deploy --dry-run --json"))
                .contains(
                        "\"restart\":true",
                        "\"changes\":[{\"key\":\"heap\",\"host\":null,\"directory\":\"300m\"}]",
                        "\"handEdits\":[{\"key\":\"maxClientCnxns\"");
        assertThat(files()).isEqualTo(files);
        assertThat(refused("matriarch deploy --json"))
                .contains("\"applied\":false", "\"outcome\":\"partly_done\"", "Not applied", "--yes");
        assertThat(refused("matriarch deploy --dir stale")).contains("behind", "--pull");
        assertThat(run("matriarch deploy --dir stale --pull && cat stale/ensemble.json"))
                .contains("300m", "maxClientCnxns=77");

        describe("hostSettings", "{\"127.0.0.1\": [\"tickTime=often\"]}");
        assertThat(refused("matriarch deploy --yes")).contains("often", "No server was restarted");
        run("sed -i s/tickTime=often/snapCount=5000/ ensemble/ensemble.json");
        describe("jvmOptions", "[\"-Xms2g\"]");
        assertThat(refused("matriarch deploy --yes")).contains("heap size", "No server was restarted");
        assertThat(server(1)).contains(first);

        describe("jvmOptions", "[\"-javaagent:/missing.jar\"]");
        assertThat(refused("matriarch deploy --yes")).contains("missing.jar", "serving with its former state");
        assertThat(Files.readString(work.resolve(HOST + "/conf/zoo.cfg"))).doesNotContain("snapCount=");

        describe("jvmOptions", "[]");
        run("sed -i 's/\"enforceQuota=true\"/&, \"maxCnxn=5\"/' ensemble/ensemble.json");
        ProcessHandle second = server(1).orElseThrow();
        assertThat(refused("matriarch deploy --yes")).contains("maxCnxn ", "maxCnxns", "no host was changed");
        assertThat(server(1)).contains(second);
        run("sed -i s/maxCnxn=5/maxCnxns=50/ ensemble/ensemble.json && printf '# M\\374ller\\n' >> " + HOST
                + "/conf/zoo.cfg");
        run("matriarch deploy --yes");
        assertThat(server(1).orElseThrow().info().arguments().orElseThrow()).contains("-Xmx300m");
        assertThat(Files.readString(work.resolve(HOST + "/conf/zoo.cfg"), StandardCharsets.ISO_8859_1))
                .contains("# M\u00fcller", "snapCount=5000", "maxClientCnxns=77");
    }

    @Test
    void withAnUnreachableHost_theOutputSaysThatNothingWasApplied() {
        run("matriarch init zk1.invalid");

        assertThat(refused("matriarch deploy --ssh false --json"))
                .contains("\"applied\":false", "\"state\":\"unknown\"", "\"changes\":[]", "No host was changed");
        ProcessResult plan = command("matriarch deploy --dry-run --json").run(BOUND);
        assertThat(plan.exitCode()).isEqualTo(2);
        assertThat(plan.output()).contains("\"outcome\":\"unknown\"");
    }

    @Test
    void afterTheLossOfAllData_theUserChoosesABackupOrAnEmptyEnsemble() throws Exception {
        followPrintedSteps("127.0.0.1");
        run(
                "matriarch shell --context ensemble/apps/billing create /billing/kept value && matriarch backup --context ensemble/backup --to copy");
        assertThat(refused("matriarch deploy --from-backup copy")).contains("still has data");

        kill(server(1).orElseThrow());
        run("rm -r " + HOST + " && mkdir -p " + HOST + "/data && chmod 751 " + HOST + "/data");
        assertThat(refused("matriarch deploy")).contains("--from-backup", "--empty");
        run("matriarch deploy --from-backup copy");
        assertThat(run("matriarch shell --context ensemble/apps/billing get /billing/kept && stat -c %a " + HOST
                        + "/data"))
                .isEqualTo("value\n751\n");
        assertThat(work.resolve("ensemble/restoring")).doesNotExist();

        kill(server(1).orElseThrow());
        run("rm -r " + HOST + "/data");
        assertThat(run("matriarch deploy --empty 2>&1")).contains("EMPTY");
        assertThat(run("matriarch shell --context ensemble/apps/billing ls /billing"))
                .isEqualTo("[]\n");
    }

    @Test
    void aBackup_isRestoredOntoAHostWithAnotherName_andTheKeysStayValid() throws Exception {
        followPrintedSteps("127.0.0.1");
        run("matriarch app add reports && matriarch backup --context ensemble/backup --to copy");
        run("cp -a ensemble/apps old && matriarch app revoke reports");
        kill(server(1).orElseThrow());
        // The link lets the test find and stop the new server.
        run("rm -r " + HOST + " && mkdir ensemble/local/localhost && ln -s localhost " + HOST);

        run("sed -i s/127.0.0.1/localhost/g ensemble/ensemble.json && matriarch deploy --from-backup copy");

        String shell = "matriarch shell --servers localhost:" + port + " --context ./old/";
        run(shell + "billing create /billing/new");
        assertThat(command(shell + "reports ls /reports").run(BOUND).exitCode()).isNotZero();
    }

    @Test
    void belowANonAsciiDirectory_nothingIsWrittenElsewhere() throws IOException {
        // The server's rewritten zoo.cfg has the first character in Latin-1, and the second as an escape.
        String environment = "export LC_ALL=C.UTF-8; p=$PWD/$(printf '\\303\\251\\346\\227\\245'); ";
        run(environment
                + "mkdir -p \"$p\" && matriarch init --plaintext --prefix \"$p/{host}\" --set \"dataLogDir=$p/log\""
                + " --client-port %d --quorum-port %d --election-port %d --admin-port %d 127.0.0.1"
                        .formatted(port, FreePorts.next(), FreePorts.next(), FreePorts.next())
                + " && mkdir ensemble/local && ln -s \"$p/127.0.0.1\" ensemble/local");
        String before = run("ls | wc -l");

        run(environment + "matriarch deploy");
        ProcessHandle first = server(1).orElseThrow();
        describe("heap", "\"300m\"");
        run(environment + "matriarch deploy --yes");

        assertThat(server(1).orElseThrow()).isNotEqualTo(first);
        assertThat(run("ls | wc -l")).isEqualTo(before);
        kill(server(1).orElseThrow());
        run(environment + "rm -r \"$p\" ensemble");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\\tb:c $d", "-é"})
    void theDirectoryAndThePackage_mayHaveAnyPath(String name) throws IOException {
        String path = "'./" + name + "'";
        String environment = "export LC_ALL=C.UTF-8; ";
        run(environment + "mkdir " + path + " && cp '" + Installation.tarball().toAbsolutePath() + "' " + path
                + "/m.tar.gz");
        run(environment + "matriarch init --plaintext --dir " + path
                + "/e --prefix \"$PWD\"'/ensemble/local/{host}' --client-port %d --quorum-port %d --election-port %d --admin-port %d 127.0.0.1"
                        .formatted(port, FreePorts.next(), FreePorts.next(), FreePorts.next()));

        assertThat(run(environment + "matriarch deploy --dir " + path + "/e --package " + path + "/m.tar.gz"))
                .contains("is serving");
        run(environment + "rm -r " + path);
    }
}
