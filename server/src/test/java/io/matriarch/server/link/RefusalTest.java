package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recognition of a refused connection, whose message the operating system translates. */
class RefusalTest {
    @ParameterizedTest
    @ValueSource(strings = {"Connection refused", "Verbindungsaufbau abgelehnt", "Connexion refusée"})
    void refusalIsRecognizedInAnyLanguage(String message) {
        assertThat(Dialler.isRefusal(new ConnectException(message), 0)).isTrue();
    }

    @Test
    void kernelTimeoutIsNoRefusalAlthoughItHasTheSameType() {
        ConnectException timeout = new ConnectException("Die Wartezeit für die Verbindung ist abgelaufen");
        assertThat(Dialler.isRefusal(timeout, Duration.ofSeconds(3).toNanos())).isFalse();
    }

    @Test
    void otherFailuresAreNoRefusal() {
        assertThat(Dialler.isRefusal(new ConnectTimeoutException("refused.example"), 0))
                .isFalse();
        assertThat(Dialler.isRefusal(new NoRouteToHostException(), 0)).isFalse();
    }
}
