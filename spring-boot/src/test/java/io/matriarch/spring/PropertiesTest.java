package io.matriarch.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Layout;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** The {@code matriarch.candidate.*} properties, their metadata and their documentation. */
@VerifyTier
class PropertiesTest extends ApplicationFixture {
    private static final String PASSWORD = KeyStores.PASSWORD;

    @TempDir
    private Path directory;

    @Test
    void serversAsAYamlList_guardMethods() throws Exception {
        Candidacy rival = rival(path);
        String server = ensemble.connectString();
        Path yaml = Files.writeString(directory.resolve("application.yaml"), """
                matriarch.candidate:
                  servers:
                    - %s
                    - %s
                """.formatted(server, server));
        ConfigurableApplicationContext context =
                run(withoutServers(Guarded.class).properties("spring.config.location=file:" + yaml));
        assertThat(context.getBean(CandidateProperties.class).servers()).isEqualTo(server + "," + server);
        assertThat(context.getBean(Guarded.class).leadership()).isEmpty();
        rival.close();
        eventually(() -> assertThat(context.getBean(Guarded.class).leadership()).isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"unrelated=1", "matriarch.candidate.servers=", "matriarch.candidate.servers=false"})
    void withoutServersAndAnnotations_theStarterIsInactive(String property) {
        ConfigurableApplicationContext context = run(withoutServers().properties(property));
        assertThat(context.getBeansOfType(Candidacy.class)).isEmpty();
        assertThat(context.containsBean("candidateHealthIndicator")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"candidate.enabled=false, false", "defaults.enabled=false, false", "candidate.enabled=true, true"})
    void healthIndicator_canBeDisabled(String property, boolean isExpected) {
        assertThat(run(application().properties("management.health." + property))
                        .containsBean("candidateHealthIndicator"))
                .isEqualTo(isExpected);
    }

    @ParameterizedTest
    @CsvSource({
        "acl=world:anyone,            world:anyone",
        "acl=world:anyone:rx,         world:anyone:rx",
        "auth.credentials=secret,     user:password",
        "auth.password=secret,        auth.password",
        "ssl.bundle=client,           ssl.bundle",
        "ssl.trust-store=missing.p12, missing.p12",
        "shutdown-timeout=-1s,        shutdown-timeout",
        "layout=read,                 CURATOR_LATCH",
        "path=relative,               must start with /"
    })
    void invalidProperty_failsStartup(String property, String message) {
        assertThat(startupFailure(application().properties("matriarch.candidate." + property)))
                .contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unrelated=1", "spring.application.name="})
    void withoutAPathAndAName_startupFailsAndNamesTheFormerPath(String property) {
        assertThat(startupFailure(withDefaultPath(Guarded.class)
                        .properties(property, "matriarch.candidate.servers=" + ensemble.connectString())))
                .contains("matriarch.candidate.path=/elections/", "matriarch.candidate.path=/services/application");
    }

    @ParameterizedTest
    @EnumSource(names = {"MATRIARCH", "CURATOR_LATCH", "CURATOR_SELECTOR", "KAZOO", "MESOS"})
    void layout_namesTheZnode(Layout layout) throws Exception {
        ConfigurableApplicationContext context = run(application().properties("matriarch.candidate.layout=" + layout));
        String znode = awaitLeadership(context.getBean(Candidacy.class)).path();
        assertThat(znode.substring(path.length() + 1)).matches(layout::isNameOf);
    }

    /** Evaluates the conditions as Spring AOT does in a build, and creates the beans with the properties of a deployment. */
    private SpringApplicationBuilder builtWith(String atBuild, String atDeployment) {
        return withoutServers(Guarded.class).properties(atBuild).initializers(context -> {
            SpringProperties.setFlag(AbstractAotProcessor.AOT_PROCESSING);
            context.addBeanFactoryPostProcessor(beans -> {
                SpringProperties.setProperty(AbstractAotProcessor.AOT_PROCESSING, null);
                TestPropertySourceUtils.addInlinedPropertiesToEnvironment(context, atDeployment);
            });
        });
    }

    @Test
    void serversThatAnAotBuildDidNotKnow_areUsed() {
        Guarded guarded = run(builtWith("unrelated=1", "matriarch.candidate.servers=" + ensemble.connectString()))
                .getBean(Guarded.class);
        eventually(() -> assertThat(guarded.leadership()).isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        "unrelated=1,                       matriarch.candidate.unguarded=true,      servers=false",
        "matriarch.candidate.servers=false, matriarch.candidate.servers=127.0.0.1:1, Build it without"
    })
    void deploymentThatContradictsItsAotBuild_failsStartup(String atBuild, String atDeployment, String fix) {
        assertThat(startupFailure(builtWith(atBuild, atDeployment))).contains("Spring AOT", fix);
    }

    @Test
    void credentialsAndAcl_protectTheZnodes() throws Exception {
        ConfigurableApplicationContext context = runLeader(application()
                .properties(
                        "matriarch.candidate.auth.credentials=billing:secret",
                        "matriarch.candidate.acl=auth::cdrwa,ip:10.0.0.0/8:r"));
        String znode = awaitLeadership(context.getBean(Candidacy.class)).path();
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 10_000, event -> {});
        closeLater(client);
        assertThatThrownBy(() -> client.getData(znode, false, null))
                .isInstanceOf(KeeperException.NoAuthException.class);
        client.addAuthInfo("digest", "billing:secret".getBytes(UTF_8));
        assertThat(client.getACL(znode, null))
                .extracting(entry -> entry.getId().getScheme() + " " + entry.getPerms())
                .containsExactlyInAnyOrder("digest " + ZooDefs.Perms.ALL, "ip " + ZooDefs.Perms.READ);
    }

    @Test
    void clientProperties_keepTheirDotsAndCase() {
        StandardEnvironment environment = new StandardEnvironment();
        Map<String, Object> properties =
                Map.of("matriarch.candidate.client-properties.zookeeper.ssl.enabledProtocols", "TLSv1.3");
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        assertThat(SecurityProperties.of(environment).clientConfig().getProperty("zookeeper.ssl.enabledProtocols"))
                .isEqualTo("TLSv1.3");
    }

    @Test
    void leadsOverMutualTls() throws Exception {
        TestIdentity identity = TestIdentity.selfSigned("localhost", Extension.LOOPBACK);
        Path keys = KeyStores.writeKeyStore(directory.resolve("keys.p12"), identity);
        Path trusted = KeyStores.writeTrustStore(directory.resolve("trusted.p12"), identity.certificate());
        Path config = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                secureClientPort=%d
                secureClientPortAddress=127.0.0.1
                admin.enableServer=false
                ssl.keyStore.location=%s
                ssl.keyStore.password=%s
                ssl.trustStore.location=%s
                ssl.trustStore.password=%s
                ssl.clientAuth=need
                """.formatted(
                        directory.resolve("data"), 0, keys, PASSWORD, trusted, PASSWORD));
        MatriarchServer server = closeLater(MatriarchServer.start(ServerConfig.load(config)));
        assertThat(server.awaitServing(TIMEOUT)).isTrue();
        runLeader(withoutServers()
                .properties(
                        "matriarch.candidate.servers=127.0.0.1:" + server.secureClientPort(),
                        "matriarch.candidate.ssl.key-store=" + keys,
                        "matriarch.candidate.ssl.key-store-password=" + PASSWORD,
                        "matriarch.candidate.ssl.trust-store=file:" + trusted,
                        "matriarch.candidate.ssl.trust-store-password=" + PASSWORD));
    }

    @Test
    void everyProperty_isInTheMetadataAndInTheManual() throws IOException {
        Set<String> bound = new TreeSet<>(Set.of(TransactionFence.PROPERTY.replace("matriarch.candidate.", "")));
        for (Class<?> type : List.of(CandidateProperties.class, StarterProperties.class, SecurityProperties.class)) {
            addProperties("", type, bound);
        }
        JsonNode metadata = new ObjectMapper()
                .readTree(Path.of("src/main/resources/META-INF/spring-configuration-metadata.json")
                        .toFile());
        assertThat(metadata.get("properties").findValuesAsText("name"))
                .filteredOn(name -> name.startsWith("matriarch."))
                .containsExactlyInAnyOrderElementsOf(bound.stream()
                        .map(name -> "matriarch.candidate." + name)
                        .toList());
        String manual = Files.readString(Path.of("../docs/reference/libraries.md"));
        assertThat(bound)
                .filteredOn(name -> !manual.contains("`" + name + "`"))
                .as("undocumented")
                .isEmpty();
    }

    private static void addProperties(String prefix, Class<?> type, Set<String> names) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name = prefix + DataObjectPropertyName.toDashedForm(component.getName());
            if (component.getType().isRecord()) {
                addProperties(name + ".", component.getType(), names);
            } else {
                names.add(name);
            }
        }
    }
}
