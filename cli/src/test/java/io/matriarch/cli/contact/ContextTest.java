package io.matriarch.cli.contact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.server.config.QuorumSasl;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Tests the format, the selection and the management of contexts, without connecting. */
class ContextTest {
    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();

    @Command
    static final class Connecting {
        @Mixin
        final ConnectionOptions connection;

        Connecting(Contexts contexts) {
            connection = new ConnectionOptions(contexts, "");
        }
    }

    @BeforeEach
    void addDefault() throws IOException {
        environment.put("XDG_CONFIG_HOME", directory.toString());
        Files.writeString(directory.resolve("password"), "ops:hunter2\n");
        write("matriarch.servers=a:1, b:1", "matriarch.auth=digest:password");
        run(0, "add", "prod", directory.toString(), "--use");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                           | a:1,b:1 | 1 | --context prod",
                "--servers B:1/app            | B:1/app | 1 | --servers B:1 --context prod",
                "--servers a:2                | a:2     | 0 | --servers a:2",
                "--servers a:1,c:1            | a:1,c:1 | 0 | --servers a:1,c:1",
                "--servers c:1 --context prod | c:1     | 1 | --servers c:1 --context prod",
                "--servers a:1 --context none | a:1     | 0 | --servers a:1 --context none"
            })
    void theDefaultAppliesOnlyToItsOwnServers(String line, String servers, int credentials, String printed) {
        ConnectionOptions options = parse(line.isEmpty() ? new String[0] : line.split(" ", -1));
        assertThat(options.connectString()).isEqualTo(servers);
        assertThat(options.client().access().credentials()).hasSize(credentials);
        assertThat(options.suggestions().options()).isEqualTo(printed);
    }

    @Test
    void json_listsContextsWithoutSecrets() {
        assertThat(run(0, "list", "--json")).contains("{\"name\":\"prod\",\"servers\":\"a:1,b:1\",\"default\":true}");
        assertThat(run(0, "show", "--json"))
                .contains("\"matriarch.servers\":\"a:1,b:1\"")
                .doesNotContain("hunter2");
    }

    @Test
    void aFileOrAContextReplacesTheDefaultServer() {
        assertThat(withDefault("prod").connectString()).isEqualTo("a:1,b:1");
        ConnectionOptions options = withDefault("none");
        assertThat(options.suggestions().options()).contains("--servers local:1");
        options.worksOnFiles(List.of());
        assertThat(options.addresses()).isEmpty();
    }

    private ConnectionOptions withDefault(String context) {
        Connecting command = new Connecting(new Contexts(environment));
        command.connection.withDefault("local:1");
        return CommandLine.populateCommand(command, "--context", context).connection;
    }

    @Test
    void theShellCannotTakeTheDefaultToOtherServers() {
        assertThat(parse().client().appliesTo("b:1/app")).isTrue();
        assertThat(parse().client().appliesTo("c:1")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a:2:3;1, true", "a:2:3;9, false", "c:2:3;1, false"})
    void theDefaultAppliesOnlyToItsOwnFiles(String member, boolean applies) throws IOException {
        ConnectionOptions options = parse();
        options.worksOnConfig(Files.writeString(directory.resolve("zoo.cfg"), "server.1=" + member));
        assertThat(options.hasServers()).isEqualTo(applies);
        options.worksOnFiles(List.of());
        assertThat(options.hasServers()).isFalse();
        options.worksOnData("server.1=" + member);
        assertThat(options.hasServers()).isEqualTo(applies);
    }

    @Test
    void aBrokenDefaultStopsOnlyCommandsThatRelyOnIt() throws IOException {
        Files.delete(directory.resolve(Context.FILE_NAME));
        assertThat(parse("--servers", "c:1").context()).isNull();
        assertThatThrownBy(parse()::context).hasMessageContainingAll(Context.FILE_NAME, "context use none");
        assertThat(run(0, "list")).contains("prod", "unusable");
    }

    @Test
    void optionsOverrideTheVariable_whichOverridesTheDefault() throws IOException {
        run(0, "add", "dev", "--servers", "d:1/app");
        environment.put(Contexts.VARIABLE, "dev");
        assertThat(parse().connectString()).isEqualTo("d:1/app");
        assertThat(parse().suggestions().options()).isEqualTo("--servers d:1 --context dev");
        Path other = Files.writeString(directory.resolve("my $1"), "ann:x");
        ConnectionOptions options = parse("--context", "prod", "--auth", "digest:" + other);
        assertThat(options.client().access().credentials())
                .extracting(one -> one.secret().asUtf8())
                .containsExactly("ann:x");
        assertThat(options.suggestions().complete("see (matriarch explain)"))
                .isEqualTo("see (matriarch explain --context prod --auth 'digest:" + other + "')");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "matriarch.server=a:1                      | did you mean matriarch.servers",
                "servers=a:1                               | did you mean matriarch.servers",
                "zookeeper.ssl.keystore.location=k         | did you mean zookeeper.ssl.keyStore.location",
                "zookeeper.sslQuorum=true                  | did you mean sslQuorum",
                "zookeeper.client.secure=yes               | true or false",
                "matriarch.servers=a:1 b:1                 | expected HOST:PORT",
                "matriarch.adminUrls=https://u:hunter2@a:1 | without credentials",
                "matriarch.auth=digest:ops:hunter2         | digest:FILE",
                "ssl.quorum.keyStore.location=gone.pem     | gone.pem does not exist",
                "java.security.auth.login.config=gone      | gone does not exist"
            })
    void aMistakeIsNamed(String line, String advice) throws IOException {
        write(line, "zookeeper.ssl.keyStore.password=hunter2");
        assertThat(run(2, "show"))
                .contains(Context.FILE_NAME, line.split("=", 2)[0], advice)
                .doesNotContain("hunter2");
    }

    @Test
    void aNameRefersToItsFile_andIsReplacedOnlyWithForce() throws IOException {
        write("matriarch.servers=renewed:1");
        run(0, "add", "prod", directory.toString());
        assertThat(run(2, "add", "prod", "--servers", "x")).contains("--force");
        assertThat(run(0, "list")).containsPattern("\\* +prod +renewed:1");
        run(0, "add", "prod", "--servers", "x", "--force");
        assertThat(parse().connectString()).isEqualTo("x");
        assertThat(Files.getPosixFilePermissions(directory.resolve("matriarch/contexts/prod.properties")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        run(2, "add", "../x", "--servers", "x");
        assertThat(run(2, "use", "prd")).contains("prd", "the contexts are prod");
        run(0, "remove", "prod");
        assertThat(parse().context()).isNull();
        run(0, "use", directory.toString());
        assertThat(parse().connectString()).isEqualTo("renewed:1");
    }

    @ParameterizedTest
    @CsvSource({"tls.key, tls.crt", "client-key.pem, client.pem"})
    void aKeyAndItsCertificateMayHaveAnyNames(String keyName, String certificateName) throws Exception {
        TestIdentity client = TestIdentity.root("client");
        Path certificate = Files.writeString(directory.resolve(certificateName), client.certificatePem());
        Path key = Files.writeString(directory.resolve(keyName), client.pem().replace(client.certificatePem(), ""));
        run(0, "add", "tls", "--servers=a", "--ca=" + certificate, "--cert=" + certificate, "--key=" + key);
        assertThat(parse("--context", "tls").client().access().isSecure()).isTrue();
        run(0, "remove", "tls");
        assertThat(key).exists();
        assertThat(directory.resolve("matriarch/contexts")).isDirectoryNotContaining("glob:**/tls.*");
    }

    @Test
    void quorumSaslNeedsOnlyTheLearnersSection() throws IOException {
        Files.writeString(
                directory.resolve("quorum.conf"),
                "QuorumLearner { org.apache.zookeeper.server.auth.DigestLoginModule required username=\"zk\" password=\"x\"; };");
        write("matriarch.quorum.jaas=quorum.conf");
        assertThat(Context.read(directory).observer().sasl().map(QuorumSasl::initiator))
                .contains(new QuorumSasl.Password("zk", "x"));
    }

    private void write(String... lines) throws IOException {
        Files.write(directory.resolve(Context.FILE_NAME), List.of(lines));
    }

    private ConnectionOptions parse(String... arguments) {
        return CommandLine.populateCommand(new Connecting(new Contexts(environment)), arguments).connection;
    }

    private String run(int exitCode, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int actual = new CommandLine(new ContextCommand(environment))
                .setOut(writer)
                .setErr(writer)
                .execute(arguments);
        assertThat(actual).as(output.toString()).isEqualTo(exitCode);
        return output.toString();
    }
}
