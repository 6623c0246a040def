package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the {@code app} commands against ensembles from {@code init}, also with old copies of the directory and after a restore. */
@EnabledOnOs(OS.LINUX)
class ApplicationsMatrix extends LocalDeployment {
    /** The file as release 0.2.0 writes it. Without TLS, all other files follow from it. */
    private static final String FORMAT_1 = """
            {"format": 1,
             "blueprint": {"id": "0a1b2c3d", "tls": false, "clientPort": %d, "quorumPort": %d, "electionPort": %d, "adminPort": %d,
               "prefix": "%s/ensemble/local/{host}", "dataDir": null, "altNames": [], "settings": [], "validMillis": 31536000000},
             "transport": {"ssh": "ssh", "software": null}, "founded": false, "generation": 1, "rotation": "NONE",
             "servers": [{"id": 1, "host": "127.0.0.1", "role": "VOTER"}],
             "apps": [{"name": "billing", "path": "/billing", "installDir": null}]}
            """;

    private static String as(String name, String line) {
        return "matriarch shell --context ./" + (name.contains("/") ? name : "ensemble/apps/" + name) + " " + line;
    }

    private void assertRevoked(String context) {
        assertThat(refused(as(context, "--wait 30s ls /"))).containsAnyOf("revoked", "uthentication failed");
    }

    private JsonNode listed(String name) throws IOException {
        return new JsonMapper()
                .readTree(run("matriarch app list --json"))
                .path("apps")
                .valueStream()
                .filter(app -> app.path("name").asString().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String unknown(String line) {
        ProcessResult result = command(line).run(BOUND);
        assertThat(result.exitCode()).as("%s", result).isEqualTo(2);
        return result.output();
    }

    private ChildProcess lead() {
        return lead("ensemble/apps/billing");
    }

    private ChildProcess lead(String context) {
        ChildProcess leader = command("exec matriarch elect --context " + context + " --path /billing/leader"
                        + " -- sh -c 'echo working; exec sleep 600'")
                .start();
        leader.awaitLine("working");
        return leader;
    }

    @Test
    void rolesGrantsAndShares_areEnforced_andSurviveOldCopiesAndRestores() throws Exception {
        followPrintedSteps("127.0.0.1");
        run("matriarch app add reports && matriarch app add eye --role monitor");
        assertThat(run("matriarch app add ann --role admin")).contains("ensemble verify with ensemble/admin");
        assertThat(unknown("matriarch ensemble verify --context ensemble/apps/ann"))
                .contains("no certificate for the quorum port");
        run("printf '%s\\n' sslQuorum=true ssl.quorum.keyStore.location=../../backup/quorum.pem"
                + " ssl.quorum.trustStore.location=ca.pem >> ensemble/apps/ann/context.properties");
        assertThat(run("matriarch ensemble verify --context ensemble/apps/ann")).contains("equal at zxid");
        run(as("billing", "create /billing/open secret world:anyone:cdrwa"));
        assertThat(run(as("ann", "get /billing/open"))).contains("secret");
        assertThat(refused(as("eye", "get /billing/open"))).contains("permission");
        assertThat(refused(as("reports", "ls -R /"))).contains("/reports\n").doesNotContain("open");
        assertThat(refused(as("reports", "setquota -N 5 /reports"))).contains("administrator");
        assertThat(refused(as("ann", "set /zookeeper/isolation \"$(printf '# policy\\nprivat /a b:c')\"")))
                .contains("line 2");
        assertThat(refused(as("ann", "deleteall /zookeeper"))).contains("nothing was deleted");
        run(as("reports", "create /reports/draft"));
        assertThat(refused(as("reports", "deleteall /reports")))
                .contains("parent")
                .doesNotContain("again");
        ProcessResult otherRole = command("matriarch app add eye --role admin").run(BOUND);
        assertThat(otherRole.exitCode()).isEqualTo(2);

        run("matriarch app grant reports /billing/leader --context ensemble/apps/ann");
        assertThat(run("matriarch history /zookeeper/isolation --from ensemble/local/127.0.0.1/data"))
                .contains("CN=ann");
        assertThat(command("matriarch app list --context ensemble/apps/billing")
                        .run(BOUND)
                        .exitCode())
                .isEqualTo(2);
        assertThat(run("matriarch app add billing --max-znodes 100 --max-bytes 1m"))
                .contains("up to 100 znodes")
                .doesNotContain("Copy");
        try (ChildProcess leader = lead()) {
            assertThat(run("matriarch leader --context ensemble/apps/reports /billing/leader"))
                    .contains(" leads");
            assertThat(listed("billing").path("clients").asInt())
                    .as(leader::output)
                    .isPositive();
        }
        assertThat(refused(as("reports", "get /billing/open"))).contains("permission");
        run("mkdir stale && cp -r ensemble/[a-k]* ensemble/session-secrets stale");
        run("cp -r ensemble/local/127.0.0.1/data/version-2 saved");

        run("matriarch app grant reports /billing/leader --remove && matriarch app revoke ann");
        assertThat(run("matriarch app add billing --max-znodes 1 2>&1")).contains("above the limit");
        assertThat(refused(as("billing", "create /billing/more"))).contains("Quota");
        run(
                "matriarch shell set /zookeeper/isolation \"$(matriarch shell get /zookeeper/isolation; echo 'monitor x509:CN=byhand')\"");
        String policy = run("matriarch shell get /zookeeper/isolation");
        run("matriarch deploy --dir stale");
        assertThat(run("matriarch shell get /zookeeper/isolation"))
                .isEqualTo(policy)
                .contains("byhand");
        assertLatestState();
        assertRevoked("stale/apps/ann");

        kill(server(1).orElseThrow());
        run("cd ensemble/local/127.0.0.1/data && rm -r version-2 && mv ../../../../saved version-2");
        run("matriarch deploy");
        assertLatestState();
        assertRevoked("ann");
    }

    private void assertLatestState() throws IOException {
        assertThat(run("matriarch shell listquota /billing")).contains("byteHardLimit=1048576;countHardLimit=1\n");
        assertThat(refused(as("reports", "ls /billing/leader"))).contains("permission");
        assertThat(listed("ann").path("revoked").asBoolean()).isTrue();
    }

    @Test
    void secondAdministrator_needsOnlyAContext_andNoCopyUndoesTheChanges() throws Exception {
        followPrintedSteps("127.0.0.1");
        run(
                "matriarch app add ann --role admin && mkdir own colleague && cp -r ensemble/apps/ann ensemble/apps/billing own");
        run("cp -r ensemble/[a-k]* ensemble/revisions ensemble/session-secrets colleague");
        run("matriarch app add solr --dir colleague");
        run(as("own/billing", "create /billing/open secret world:anyone:cdrwa"));
        String ann = " --context ./own/ann";

        run("matriarch app grant solr /billing/open" + ann);
        assertThat(run(as("colleague/apps/solr", "get /billing/open"))).contains("secret");
        assertThat(refused("matriarch app revoke solr --context ./own/billing")).contains("denied");
        assertThat(refused("matriarch app revoke ann" + ann)).contains("another administrator");
        run("matriarch app grant solr /billing/open --remove" + ann);
        assertThat(run("matriarch app remove billing" + ann)).contains("/billing keeps its data");

        // This copy has missed the removal, and issues the missing key before it reads the policy.
        run("rm colleague/apps/billing/client.pem && matriarch deploy --dir colleague");
        assertRevoked("colleague/apps/billing");
        assertRevoked("own/billing");
        assertThat(refused(as("colleague/apps/solr", "get /billing/open"))).contains("permission");

        run("matriarch app revoke solr");
        assertRevoked("colleague/apps/solr");
        assertThat(work.resolve("ensemble/apps/solr")).doesNotExist();
        assertThat(run("matriarch app list" + ann))
                .containsPattern("ann .* active")
                .containsPattern("billing .* removed")
                .containsPattern("solr .* revoked");

        assertThat(refused("matriarch app add billing")).contains("--path /billing");
        run("matriarch app add billing --path /billing");
        assertThat(run(as("billing", "get /billing/open"))).contains("secret");
        assertThat(run("matriarch app remove ann && matriarch app list")).doesNotContainPattern("ann +admin");
        assertThat(work.resolve("ensemble/apps/ann")).doesNotExist();
        assertRevoked("own/ann");
    }

    @Test
    void revocation_coversRenewals_andAServerThatWasDown() throws Exception {
        followPrintedSteps("127.0.0.1 127.0.0.2 127.0.0.3");
        run("mkdir old && cp -r ensemble/apps/billing old/1 && matriarch app add billing --new-key");
        try (ChildProcess leader = lead("./old/1")) {
            assertThat(refused("matriarch app revoke billing --older"))
                    .as(leader::output)
                    .contains("cut off", "--force");
            run(as("old/1", "ls /billing"));
            run("matriarch app revoke billing --older --force");
        }
        assertRevoked("old/1");
        run("cp -r ensemble/apps/billing old/2 && matriarch certs renew");
        run(as("old/2", "ls /billing"));

        kill(server(3).orElseThrow());
        assertThat(unknown("matriarch certs status --json")).contains("\"ok\":false", "\"outcome\":\"unknown\"");
        assertThat(unknown("matriarch app revoke billing"))
                .contains("only on 127.0.0.1, 127.0.0.2", "127.0.0.3 does not respond");
        assertThat(unknown("matriarch app list")).containsPattern("billing .* 0\\+ +revoked");
        assertThat(unknown("matriarch app list --json")).contains("\"enforced\":null", "\"outcome\":\"unknown\"");
        run("rm -r ensemble/apps/billing/client.pem && matriarch deploy && matriarch certs renew");
        assertThat(work.resolve("ensemble/apps/billing/client.pem")).doesNotExist();
        assertThat(refused(as("old/2", "--servers 127.0.0.3:" + port + " --wait 3s ls /")))
                .doesNotContain("zookeeper]");

        assertThat(run("matriarch app add billing")).contains("was revoked");
        run(as("billing", "ls /billing"));
        assertRevoked("old/2");
        assertThat(command("matriarch app revoke admin").run(BOUND).output()).contains("certs rotate");
    }

    @Test
    void directoryOfFormat1_keepsItsSettings_untilIsolationIsEnabled() throws Exception {
        Files.writeString(
                Files.createDirectory(work.resolve("ensemble")).resolve("ensemble.json"),
                FORMAT_1.formatted(port, FreePorts.next(), FreePorts.next(), FreePorts.next(), work));
        assertThat(run("matriarch deploy 2>&1")).contains("not enforced", "isolation.md");
        assertThat(Files.readString(work.resolve("ensemble/hosts/127.0.0.1/zoo.cfg")))
                .doesNotContain("isolation", "secretFile", "enforceQuota");
        assertThat(refused("matriarch app revoke billing")).contains("nothing was revoked");
        run(as("billing", "create /billing/kept value"));

        String settings = "\"matriarch.isolation=true\", \"matriarch.session.secretFile=" + work
                + "/ensemble/local/{host}/conf/session-secrets\"";
        Path description = work.resolve("ensemble/ensemble.json");
        Files.writeString(
                description, Files.readString(description).replace("\"settings\" : [", "\"settings\" : [" + settings));
        run("printf '%064d\\n' 1 > ensemble/session-secrets");
        assertThat(refused("matriarch deploy --yes")).contains("sessions would expire");
        assertThat(run("echo zookeeper >> ensemble/session-secrets && matriarch deploy --yes 2>&1"))
                .doesNotContain("not enforced");

        run("matriarch app add reports && matriarch app grant reports /billing/kept && mkdir old");
        run(
                "cp -r ensemble/apps/reports old/reports && matriarch app add reports --new-key && matriarch app revoke reports --older");
        assertRevoked("old/reports");
        assertThat(run(as("reports", "get /billing/kept"))).contains("value");
        run("cp -r ensemble/apps/billing old/billing && matriarch app revoke billing && matriarch app add billing");
        assertRevoked("old/billing");
        assertThat(run(as("billing", "get /billing/kept"))).contains("value");
        assertThat(Files.readString(work.resolve("ensemble/apps/billing/application.properties")))
                .contains(Files.readString(work.resolve("ensemble/apps/billing/password")));
        try (ChildProcess leader = lead()) {
            assertThat(listed("billing").path("clients").asInt())
                    .as(leader::output)
                    .isPositive();
            assertThat(listed("reports").path("clients").asInt()).isZero();
        }
    }
}
