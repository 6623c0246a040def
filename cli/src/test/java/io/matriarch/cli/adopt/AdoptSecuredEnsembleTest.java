package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.check.CheckJson;
import io.matriarch.cli.check.CheckText;
import io.matriarch.cli.ensemble.QuorumStores;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.check.ServerCheck;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The predictions of {@code adopt} and {@code server --check} for ensembles with quorum TLS or a whitelist. */
@VerifyTier
class AdoptSecuredEnsembleTest {
    private static QuorumStores stores;

    @TempDir
    private Path root;

    private final StringWriter out = new StringWriter();

    @BeforeAll
    static void createStores(@TempDir Path directory) throws Exception {
        stores = QuorumStores.create(directory, "dns:zk1.invalid,dns:zk2.invalid,ip:127.0.0.1");
    }

    @Test
    void certificateForAnotherHost_blocksTheMigrationAndFailsTheCheck() throws IOException {
        Path zooCfg = configure("127.0.0.9", "zk2.invalid", "sslQuorum=true\nssl.quorum.allowReverseDnsLookup=false");
        assertThat(adopt()).isEqualTo(1);
        assertThat(said().split("Found:")[0])
                .containsOnlyOnce("not for 127.0.0.9")
                .contains("zk1.invalid", "keys.p12", "ssl.quorum.hostnameVerification=false");

        out.getBuffer().setLength(0);
        ServerCheck check = ServerCheck.of(zooCfg);
        new CheckText(new PrintWriter(out)).print(check);
        assertThat(check.exitCode()).isEqualTo(2);
        assertThat(said().split("In effect:")[0])
                .containsSubsequence("would start", "Errors:", "certificate")
                .containsOnlyOnce("not for 127.0.0.9");
        assertThat(CheckJson.of(check)).contains("ssl.quorum.hostnameVerification=false");
    }

    @ParameterizedTest
    @CsvSource({
        "zk1.invalid, zk2.invalid, sslQuorum=true, 0, false",
        "localhost,   zk2.invalid, sslQuorum=true, 0, false",
        "127.0.0.1,   zk2.invalid, sslQuorum=true, 0, false",
        "0.0.0.0,     zk2.invalid, sslQuorum=true, 0, false",
        "127.0.0.2,   zk2.invalid, sslQuorum=true;ssl.quorum.allowReverseDnsLookup=false, 1, true",
        "127.0.0.2,   zk2.invalid, sslQuorum=true;ssl.quorum.hostnameVerification=false, 0, false",
        "127.0.0.2,   zk2.invalid, portUnification=true;ssl.quorum.allowReverseDnsLookup=false, 0, true",
        "127.0.0.2,   zk2.invalid, sslQuorum=false, 0, false",
        "zk1.invalid, 127.0.0.3,   sslQuorum=true;ssl.quorum.allowReverseDnsLookup=false, 1, true",
    })
    void hostsOfTheServerLines_areComparedWithTheStores(
            String own, String other, String lines, int exit, boolean isReported) throws IOException {
        Path zooCfg = configure(own, other, lines.replace(';', '\n'));
        assertThat(ServerCheck.of(zooCfg).exitCode()).isEqualTo(exit == 0 ? 0 : 2);
        assertThat(adopt()).as(said()).isEqualTo(exit);
        assertThat(said().contains("subject alternative name")).as(said()).isEqualTo(isReported);
    }

    @Test
    void verifyStep_getsTheQuorumSettingsEvenIfTheServersMustBeListed() throws IOException {
        Path zooCfg = configure("127.0.0.1", "127.0.0.1", "sslQuorum=true");
        Files.writeString(
                zooCfg.resolveSibling("java.env"),
                "SERVER_JVMFLAGS=\"-Xmx2g -Dzookeeper.ssl.quorum.protocol=TLSv1.2\"\n");
        assertThat(adopt()).as(said()).isZero();
        assertThat(said())
                .contains("JVMFLAGS=-Dzookeeper.ssl.quorum.protocol=TLSv1.2 matriarch ensemble verify --full --config "
                        + zooCfg + " --servers \"${SERVERS:?}\"");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4lw.commands.whitelist=srvr,mntr | 4lw.commands.whitelist=mntr,srvr,jrnl,peer",
                "4lw.commands.whitelist=peer      | 4lw.commands.whitelist=peer,jrnl",
                "4lw.commands.whitelist=*         |",
                "4lw.commands.whitelist=jrnl,peer |",
                "maxClientCnxns=60                |",
            })
    void whitelistWithoutMatriarchsWords_isReportedWithTheNewLine(String line, String advice) throws IOException {
        configure("zk1.invalid", "zk2.invalid", line);
        assertThat(adopt()).isZero();
        if (advice == null) {
            assertThat(said()).doesNotContain("jrnl");
        } else {
            assertThat(said()).contains(advice);
        }
    }

    @Test
    void tlsOnlyServer_isAddressedByTheNameInItsCertificate() throws IOException {
        Files.writeString(
                configure("", "", ""),
                "secureClientPort=2281\ndataDir=" + root.resolve("data") + "\n"
                        + stores.settings().replace("ssl.quorum.", "ssl."));

        assertThat(adopt()).as(said()).isZero();
        assertThat(said()).contains("--servers zk1.invalid:2281");
    }

    private Path configure(String own, String other, String lines) throws IOException {
        Path data = Files.createDirectories(root.resolve("data"));
        Files.writeString(data.resolve("myid"), "1\n");
        return Files.writeString(
                Files.createDirectories(root.resolve("zookeeper/conf")).resolve("zoo.cfg"),
                "dataDir=%s\nclientPort=2181\ninitLimit=10\nsyncLimit=5\nserver.1=%s:2888:3888\nserver.2=%s:2889:3889\n%s%s\n"
                        .formatted(data, own, other, stores.settings(), lines));
    }

    private int adopt() {
        return new CommandLine(new AdoptCommand(root, null))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute("--release=3.9.5", root.resolve("zookeeper").toString());
    }

    private String said() {
        return out.toString().replaceAll("( \\\\)?\\s+", " ");
    }
}
