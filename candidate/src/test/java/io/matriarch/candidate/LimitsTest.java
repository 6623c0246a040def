package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that can never work are refused where they are given, with what is allowed. */
@VerifyTier
class LimitsTest {
    private static CandidacyBuilder candidacy() {
        return Candidacy.builder("127.0.0.1:2181", "/race");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT0S", "PT-1S", "PT0.099S", "P30D", "PT2562047788015H"})
    void sessionTimeoutThatNoClientCanKeep_isRefusedWithTheLimits(String timeout) {
        assertThatThrownBy(() -> candidacy().sessionTimeout(Duration.parse(timeout)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("100 ms to 6 days");
    }

    @Test
    void contentLargerThanARequest_isRefusedWithTheLimit() {
        assertThatThrownBy(() -> candidacy().content(new byte[2_000_000]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("2000000 bytes is too large: 1047546 fit");
        candidacy().content(new byte[1_047_546]);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",", "zk1:port", "zk1:99999", "zk1:2181/path/"})
    void connectStringThatNamesNoServer_isRefused(String servers) {
        assertThatThrownBy(() -> Candidacy.builder(servers, "/race").start())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("host:port,host:port");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "race", "/", "/race/", "/a//b"})
    void pathThatIsNone_isRefusedByEverything(String path) throws IOException {
        ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ElectionSession session = ElectionSession.builder("127.0.0.1:" + silent.getLocalPort())
                .sessionTimeout(Duration.ofSeconds(1))
                .start();
        for (org.assertj.core.api.ThrowableAssert.ThrowingCallable use :
                List.<org.assertj.core.api.ThrowableAssert.ThrowingCallable>of(
                        () -> session.candidacy(path),
                        () -> session.lock(path),
                        () -> session.readWriteLock(path),
                        () -> session.group(path),
                        () -> session.barrier(path, 2),
                        () -> session.follow(path))) {
            assertThatThrownBy(use).isInstanceOf(IllegalArgumentException.class);
        }
        silent.close();
        session.close();
    }

    @Test
    void accessListForNobody_isRefused() {
        assertThatThrownBy(() -> candidacy().acl(List.of())).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void patienceOfAnyLength_isTaken() {
        assertThat(Deadline.nanos(ChronoUnit.FOREVER.getDuration())).isPositive();
        assertThat(Deadline.nanos(Duration.ofSeconds(Long.MIN_VALUE))).isZero();
        assertThat(Deadline.nanos(Duration.ofMillis(5))).isEqualTo(5_000_000);
        assertThat(System.nanoTime() + Deadline.nanos(ChronoUnit.FOREVER.getDuration()) - System.nanoTime())
                .isPositive();
    }
}
