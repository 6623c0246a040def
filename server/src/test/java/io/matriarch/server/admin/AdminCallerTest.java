package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminCallerTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # remote,    local,       proxied, trusted address, is local
            127.0.0.1,   127.0.1.1,   false,   ,                true
            192.0.2.1,   192.0.2.1,   false,   ,                true
            2001:db8::1, 2001:db8::1, false,   ,                true
            192.0.2.7,   192.0.2.1,   false,   ,                false
            192.0.2.1,   192.0.2.1,   true,    ,                false
            192.0.2.1,   192.0.2.1,   true,    192.0.2.7,       false
            192.0.2.1,   192.0.2.1,   true,    127.0.0.1,       true
            127.0.0.1,   127.0.0.1,   true,    192.0.2.7,       false
            192.0.2.7,   192.0.2.1,   true,    127.0.0.1,       false
            192.0.2.7,   192.0.2.1,   true,    192.0.2.1,       false
            """)
    void aCallerIsLocalOnlyOnTheSameHost(
            String remote, String local, boolean isProxied, @Nullable String forwarded, boolean isLocal)
            throws UnknownHostException {
        assertThat(AdminCaller.isLocal(
                        InetAddress.getByName(remote), InetAddress.getByName(local), isProxied, forwarded))
                .isEqualTo(isLocal);
    }
}
