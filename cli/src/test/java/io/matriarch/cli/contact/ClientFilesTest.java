package io.matriarch.cli.contact;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.context.Context;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client's file gives the result of a clean one, or an error with its name and line. */
class ClientFilesTest {
    @TempDir
    Path directory;

    @Test
    void encodingsAndLineEnds_giveTheSameSettings() throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16, UTF_16LE)) {
            for (String end : List.of("\n", "\r\n", "\r", " \t\n\n")) {
                String text = (charset.equals(UTF_16) ? "" : "\uFEFF") + "zookeeper.client.secure = True" + end
                        + "# a comment \\" + end + "zookeeper.sasl.clientconfig: Bil\\\n  ling" + end;
                Path file = Files.writeString(directory.resolve("client"), text, charset);
                for (ZKClientConfig settings : List.of(
                        ClientOption.settings("", file),
                        Context.read(file).access().settings())) {
                    assertThat(settings.getBoolean(ZKClientConfig.SECURE_CLIENT))
                            .isTrue();
                    assertThat(settings.getProperty("zookeeper.sasl.clientconfig"))
                            .isEqualTo("Billing");
                }
            }
        }
    }

    @Test
    void latin1_isAcceptedOnlyInAComment() throws IOException {
        Path file = Files.writeString(
                directory.resolve("client"),
                "# J\u00fcrgen\nzookeeper.client.secure=true\n",
                StandardCharsets.ISO_8859_1);
        assertThat(Context.read(file).isSecure()).isTrue();

        Files.writeString(file, "\nzookeeper.ssl.keyStore.password=J\u00fcrgen\n", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> Context.read(file)).hasMessageContainingAll("line 2", "UTF-8");
    }

    /** Kafka spells these keys differently, so a file for both kinds of client has both. */
    @Test
    void similarKey_isAcceptedNextToTheRealOne() throws IOException {
        Path file = Files.writeString(directory.resolve("client"), """
                zookeeper.ssl.client.enable=true
                zookeeper.client.secure=true
                zookeeper.ssl.enabled.protocols=TLSv1.3
                zookeeper.ssl.enabledProtocols=TLSv1.3
                """);

        assertThat(ClientOption.settings("", file).getBoolean(ZKClientConfig.SECURE_CLIENT))
                .isTrue();
        assertThat(Context.read(file).access().isSecure()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper.client.secure=yes",
                "zookeeper.client.secure=\"true\"",
                "zookeeper.client.secure=true # TLS",
                "zookeeper.client.secure=true\u00a0",
                "zookeeper.client.secure=",
                "zookeeper.client.secur=true",
                "ZOOKEEPER_CLIENT_SECURE=true",
                "export zookeeper.client.secure=true",
                "zookeeper.ssl.client.enable=true",
                "zookeeper.ssl.hostnameVerification=on",
                "zookeeper.ssl.hostnameVerification=",
                "zookeeper.ssl.crl=1",
                "zookeeper.ssl.truststore.location=ca.pem",
                "zookeeper.ssl.keyStore.password=a\\\nzookeeper.client.secure=true",
                "zookeeper.sasl.client=enabled",
                "zookeeper.sasl.clientconfig=Billing # team",
                "zookeeper.sasl.clientconfig='Billing'",
                "zookeeper.server.realm=\\uZZ",
                "jute.maxbuffer=10MB"
            })
    void doubtfulSetting_isRejectedWithItsLine(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("client"), "# settings\r\n\r\n" + line + "\r\n");
        assertThatThrownBy(() -> ClientOption.settings("", file)).hasMessageContainingAll(file.toString(), "line 3");
        assertThatThrownBy(() -> Context.read(file)).hasMessageContainingAll(file.toString(), "line 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"matriarch.acl=", "matriarch.auth=", "matriarch.acls=auth::r", "sslQuorum=yes"})
    void doubtfulSettingOfAContext_isRejectedWithItsLine(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("context"), "matriarch.servers=a\n" + line);
        assertThatThrownBy(() -> Context.read(file)).hasMessageContainingAll(file.toString(), "line 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper.client.secure=no",
                "zookeeper.client.secure=false # for now",
                "zookeeper.ssl.keyStore.password=\"a #b\"",
                "zookeeper.ssl.client.keyStore.type=PEM",
                "zookeeper.shuffleDnsResponse=true",
                "timeout=5 # of the application",
                "jute.maxbuffer=0x400000"
            })
    void unusualSettingThatZooKeeperReadsAsMeant_isAccepted(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("client"), line);
        String[] setting = line.split("=", 2);
        assertThat(ClientOption.settings("", file).getProperty(setting[0])).isEqualTo(setting[1]);
    }
}
