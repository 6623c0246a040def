package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a mistyped protective setting stops the start, and that nothing else does. A line that starts with "JVM " is an option. */
class NearMissesTest {
    private static final String ENSEMBLE = "initLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\n"
            + "server.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n";
    private static final String TLS = ENSEMBLE
            + "secureClientPort=2281\nssl.keyStore.location=DIR/a.p12\nssl.trustStore.location=DIR/a.p12\n"
            + "sslQuorum=true\nssl.quorum.keyStore.location=DIR/a.p12\nssl.quorum.trustStore.location=DIR/a.p12\n";

    /** Keys of Kafka's ZooKeeper client, and keys of ZooKeeper releases other than 3.9. */
    private static final String OTHER_KEYS = """
            zookeeper.ssl.crl.enable zookeeper.ssl.ocsp.enable zookeeper.ssl.enabled.protocols zookeeper.ssl.cipher.suites
            zookeeper.ssl.client.enable zookeeper.ssl.protocol zookeeper.ssl.keystore.location zookeeper.ssl.truststore.type
            zookeeper.ssl.endpoint.identification.algorithm zookeeper.set.acl zookeeper.connect requireClientAuthScheme
            hostProvider.dnsSrvRefreshIntervalSeconds ipReachableTimeout leader.maxConcurrentSnapshotTimeout
            leader.maxConcurrentSnapshots sasl.client.allowReverseDnsLookup shuffleDnsResponse ssl.quorum.authProvider
            ssl.quorum.sslProvider version
            """;

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "enforce.auth.enabled=true",
                "sessionRequireClientSASLAuth=true",
                "DigestAuthenticationProvider.enabled=false",
                "audit.enable=true",
                "admin.enableServer=false",
                "admin.forceHttps=true",
                "admin.needClientAuth=true",
                "admin.serverAddress=127.0.0.1",
                "admin.snapshot.enabled=false",
                "sslQuorum=true",
                "secureClientPort=2281",
                "quorum.auth.enableSasl=true",
                "quorum.auth.serverRequireSasl=true",
                "ensembleAuthName=east"
            })
    @ReleaseTier
    void everyKindOfMistakeIsRefused(String setting) throws IOException {
        String key = setting.substring(0, setting.indexOf('='));
        String rest = setting.substring(key.length());
        String value = rest.substring(1);
        String swapped = key.substring(0, 2) + key.charAt(3) + key.charAt(2) + key.substring(4);
        for (String line : List.of(
                '"' + setting + '"',
                "'" + key + "'" + rest,
                "“" + setting + "”",
                "`" + setting + "`",
                key.toUpperCase(Locale.ROOT).replace('.', '_') + rest,
                "ZOO_" + key.toUpperCase(Locale.ROOT) + rest,
                key + "d" + rest,
                key.substring(1) + rest,
                swapped + rest,
                "\"" + key + "\": \"" + value + "\",",
                "\u200b" + setting,
                "\ufeff" + setting,
                key + "\u00a0" + rest,
                key + "\u00a0" + value,
                key + "\uff1d" + value,
                "zookeeper." + setting,
                "-Dzookeeper." + setting,
                "export " + setting,
                "- " + setting,
                "4lw.commands.whitelist=srvr " + setting,
                "4lw.commands.whitelist=srvr,\\\n" + setting,
                "JVM " + setting,
                "JVM zookeeper.zookeeper." + setting,
                "JVM zookeper." + setting,
                "JVM Zookeeper." + setting,
                "JVM zookeeper." + swapped + rest,
                "JVM zookeeper.\u200b" + setting,
                "JVM zookeeper.4lw.commands.whitelist=* -Dzookeeper." + setting)) {
            assertRefused(ENSEMBLE + line, key);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"", "'%s'", "%s # required", "%s\u00a0", "\u200b%s", "%s;", "%se", "%s // required"})
    void mistypedValueIsRefused(String form) throws IOException {
        for (String setting : List.of(
                "enforce.auth.enabled=true",
                "audit.enable=true",
                "admin.enableServer=false",
                "admin.forceHttps=true",
                "admin.needClientAuth=true",
                "admin.restore.enabled=false")) {
            String[] parts = setting.split("=");
            assertRefused(parts[0] + "=" + form.formatted(parts[1]), parts[0]);
            assertRefused("JVM zookeeper." + parts[0] + "=" + form.formatted(parts[1]), parts[0]);
        }
    }

    @Test
    void otherMistakesAreRefused() throws IOException {
        assertRefused("audit.enable=yes", "true or false");
        assertRefused("\u200benforce.auth.enabled=true", "invisible");
        assertRefused("enforce.auth.enabled=true\u200b", "invisible");
        assertRefused("JVM zookeeper.skipACL=yes\nskipAcl=no", "skipACL");
        assertRefused("authprovider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider", "authProvider.");
        assertRefused(
                "zookeeper.authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                "authProvider.");
        assertRefused("JVM zookeeper.authProviderSasl=a.B", "authProvider.");
        assertRefused("authProvder.sasl.1=a.B", "authProvider.");
        assertRefused("KAFKA_authProvider.1=a.B", "authProvider.");
        assertRefused("JVM javax.security.auth.login.config=/etc/jaas.conf", "-Djava.security.auth.login.config");
        assertRefused("java.security.auth.login.config=/etc/jaas.conf", "-Djava.security.auth.login.config");
        assertRefused("JVM java.security.auth.login.conf=/etc/jaas.conf", "-Djava.security.auth.login.config");
        assertRefused(ENSEMBLE + "enableSasl=true", "quorum.auth.enableSasl");
        assertRefused(TLS + "ssl.cipherSuites=TLS_AES_256_GCM_SHA384", "ssl.ciphersuites");
        assertRefused(TLS + "ssl.enabled.protocols=TLSv1.3", "ssl.enabledProtocols");
        assertRefused(TLS + "ssl.quorum.oscp=true", "ssl.quorum.ocsp");
    }

    @Test
    void secretNextToAMistakeIsNotShown() {
        assertThatThrownBy(() -> reader("ssl.keyStore.password=hunter22 audit.enable=true")
                        .read())
                .hasMessageContaining("audit.enable")
                .hasMessageNotContaining("hunter22");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "enforce.auth.enable=false",
                "skipAcl=yes",
                "skipACL=true",
                "zookeeper.skipACL=no",
                "audit.enable=no",
                "audit.enable=TRUE",
                "audit.enable=true\naudit.enabled=true",
                "JVM zookeeper.audit.enable=true\nzookeeper.audit.enable=true",
                "admin.serveraddress=0.0.0.0",
                "admin.enableServer=false\nadmin.forceHTTPS=true",
                "ssl.cipherSuites=A",
                "sslquorum=true",
                "quorum.auth.enableSASL=true",
                "snapcount=5",
                "clientPortBindAddress=10.0.0.1",
                "4lw.commands.whitelist=srvr # audit.enable=true",
                "JVM sun.java.command=Main audit.enable=true",
                "JVM spring.audit.enabled=true",
                "JVM app.java.security.auth.login.config=/etc/jaas.conf",
                "JVM audit.enabled=true",
                "JVM zookeeper.clientPortAddress=127.0.0.1",
                "authProvider.1=org.apache.zookeeper.server.auth.IPAuthenticationProvider\n"
                        + "zookeeper.authProvider.2=org.apache.zookeeper.server.auth.IPAuthenticationProvider"
            })
    void mistakeThatWeakensNothingIsAccepted(String lines) throws IOException {
        assertThat(reader(lines).check().exitCode()).isZero();
    }

    @Test
    void noValidKeyIsMistakenForAProtectiveOne() throws IOException {
        List<String> keys = new ArrayList<>(List.of(OTHER_KEYS.split("\\s+")));
        keys.addAll(IgnoredZooKeeperKeysTest.zooKeeperKeys());
        keys.addAll(ConfigKeys.supported());
        for (String key : keys) {
            String option = key.startsWith(Settings.PREFIX) ? key : Settings.PREFIX + key;
            if (KeySpelling.isUnreadOption(option)) {
                assertThat(KeySpelling.protectiveKey(option)).as(option).isNull();
            }
            if (!ConfigKeys.isSupported(key)) {
                assertThat(KeySpelling.protectiveKey(key)).as(key).isNull();
            }
        }
    }

    @Test
    void optionForAKeyThatOnlyTheFileCanSet_warns() throws IOException {
        assertThat(reader("JVM zookeeper.secureClientPort=2281").read().warnings())
                .singleElement()
                .asString()
                .contains("secureClientPort", "configuration file");
    }

    private void assertRefused(String lines, String fact) throws IOException {
        assertThatThrownBy(() -> reader(lines).read(), lines)
                .as(lines)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(fact);
        ConfigCheck check = reader(lines).check();
        assertThat(check.exitCode()).as(lines).isEqualTo(2);
        List<ConfigLine> all = new ArrayList<>(check.lines());
        all.addAll(check.options());
        assertThat(all).as(lines).anyMatch(line -> line.effect() == ConfigLine.Effect.REFUSED);
    }

    private ConfigReader reader(String lines) throws IOException {
        Map<String, String> options = new HashMap<>();
        StringBuilder text = new StringBuilder("dataDir=" + dir + "\nclientPort=2181\n");
        for (String line : lines.replace("DIR", dir.toString()).split("\n")) {
            if (line.startsWith("JVM ")) {
                String[] parts = line.substring("JVM ".length()).split("=", 2);
                options.put(parts[0], parts[1]);
            } else {
                text.append(line).append('\n');
            }
        }
        Files.writeString(dir.resolve("myid"), "1");
        Files.writeString(dir.resolve("a.p12"), "");
        return new ConfigReader(Files.writeString(dir.resolve("zoo.cfg"), text), options::get)
                .withOptions(options.keySet());
    }
}
