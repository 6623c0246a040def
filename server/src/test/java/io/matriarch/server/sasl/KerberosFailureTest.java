package io.matriarch.server.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.PortUnreachableException;
import javax.security.auth.login.LoginException;
import org.junit.jupiter.api.Test;

class KerberosFailureTest {
    @Test
    void unreachableKdcIsRecognizedInAnyLanguage() {
        Throwable tcp = new LoginException("abgelehnt").initCause(new ConnectException("abgelehnt"));
        Throwable udp = new LoginException().initCause(new PortUnreachableException());
        assertThat(KerberosFailure.explain(tcp)).contains("abgelehnt", "KDC", "not running");
        assertThat(KerberosFailure.explain(udp)).contains("KDC", "not running");
    }
}
