package io.matriarch.admin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The callers for which a tool uses its credentials. */
@EnabledOnOs(OS.LINUX)
@VerifyTier
class LocalUsersTest {
    private static final ClientAccess PASSWORD =
            new ClientAccess(new ZKClientConfig(), List.of(Credentials.of("digest", "ann:secret")));

    private static UserPrincipal user(String id) throws IOException {
        return FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(id);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallerIsIdentifiedWhileItsSocketIsOpen(boolean isDualStack) throws IOException {
        LocalUsers owners = LocalUsers.of(PASSWORD, List.of());
        try (ServerSocketChannel listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            InetSocketAddress own = (InetSocketAddress) listener.getLocalAddress();
            InetSocketAddress caller;
            try (SocketChannel client =
                    isDualStack ? SocketChannel.open() : SocketChannel.open(StandardProtocolFamily.INET)) {
                client.connect(own);
                caller = (InetSocketAddress) client.getLocalAddress();
                assertThat(owners.whyRefused(caller, own)).isNull();
                assertThat(LocalUsers.only(Set.of(user("54321"))).whyRefused(caller, own))
                        .contains("may not use");
            }
            // The kernel still lists the socket, and may name root as its owner.
            assertThat(owners.whyRefused(caller, own)).isNotNull();
        }
    }

    @Test
    void anotherUserMustBeNamed() throws IOException {
        LocalUsers users = LocalUsers.of(PASSWORD, List.of("54321"));
        assertThat(users.whyRefused(user("54321"))).isNull();
        assertThat(users.whyRefused(user("root"))).isNull();
        assertThat(users.whyRefused(user("54322"))).contains("54322");
        assertThatThrownBy(() -> LocalUsers.of(PASSWORD, List.of("no-such-user")))
                .hasMessageContaining("no-such-user");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keyStore.location", "client.keyStore.location", "context.supplier.class"})
    void aCertificateIsACredentialAndATrustStoreIsNot(String key) {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty("zookeeper.ssl.trustStore.location", "ca.pem");
        assertThat(LocalUsers.of(new ClientAccess(settings, List.of()), List.of())
                        .isRestricted())
                .isFalse();
        settings.setProperty("zookeeper.ssl." + key, "own");
        assertThat(LocalUsers.of(new ClientAccess(settings, List.of()), List.of())
                        .isRestricted())
                .isTrue();
    }
}
