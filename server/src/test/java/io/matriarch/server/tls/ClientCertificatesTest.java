package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.MetricsCollector;
import io.matriarch.server.metrics.Readings;
import io.matriarch.server.metrics.VisibleNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificatesTest {
    private final TestIdentity ca = TestIdentity.root("ca");
    private final ClientCertificates certificates = new ClientCertificates(Duration.ofDays(30));
    private final Metrics metrics = new Metrics();
    private final Instant now = Instant.now();

    @ParameterizedTest
    @CsvSource({
        "365, 0, 8000, false",
        "365, 0, 8100, true",
        "365, 0, 9000, true",
        "90, 1440, 2100, false",
        "90, 1440, 9000, false",
        "90, 2000, 2000, true",
        "1, 12, 9000, false",
        "1, 23, 23, true"
    })
    void aShortLivedCertificateWarnsOnlyIfItWasOverdueWhenPresented(
            int lifetimeDays, int connectedHour, int checkedHour, boolean warns) {
        connect("shop", 0, lifetimeDays, now.plus(Duration.ofHours(connectedHour)));

        assertThat(certificates.warnings(now.plus(Duration.ofHours(checkedHour)), name -> true))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void aRenewedInstanceDoesNotHideAnother() {
        certificates.measureIn(metrics);
        ClientCertificates.Presented old = connect("shop", -360, 5, now);
        ClientCertificates.Presented renewed = connect("shop", 0, 365, now);

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("CN=shop", old.expiry().toString());
        assertThat(readings().prometheusPage()).contains("expiring{subject=\"CN=shop\"} 1");
        assertThat(readings().forCaller(VisibleNames.allIf(false)).prometheusPage())
                .contains("\nmatriarch_client_certificate_expiring 1")
                .doesNotContain("CN=shop");
        assertThat(certificates.warningsWithoutNames(now))
                .singleElement()
                .asString()
                .doesNotContain("CN=shop");
        assertThat(readings().mntr()).doesNotContain("CN=shop");
        certificates.disconnected(old);
        assertThat(warnings()).isEmpty();
        assertThat(readings().prometheusPage()).contains("expiring{subject=\"CN=shop\"} 0");
        certificates.disconnected(renewed);
        assertThat(readings().prometheusPage()).doesNotContain("CN=shop");
    }

    @Test
    void theLimitsKeepTheCertificatesThatNeedARenewal() {
        certificates.measureIn(metrics);
        for (int i = 0; i < ClientCertificates.MAX_SERIES; i++) {
            connect("workload" + i, 0, 1, now);
        }
        for (int i = 0; i < ClientCertificates.MAX_WARNINGS + 2; i++) {
            connect("app" + i, -360, 5, now);
        }

        assertThat(readings().prometheusPage().lines().filter(line -> line.contains("expiring{")))
                .hasSize(ClientCertificates.MAX_SERIES)
                .filteredOn(line -> line.contains("CN=app"))
                .hasSize(ClientCertificates.MAX_WARNINGS + 2);
        assertThat(warnings())
                .hasSize(ClientCertificates.MAX_WARNINGS + 1)
                .last()
                .asString()
                .startsWith("2 more");
    }

    private ClientCertificates.Presented connect(String name, int fromDays, int toDays, Instant at) {
        return certificates.connected(
                ca.issue(name, ca.keys(), fromDays, toDays).certificate(), at);
    }

    private List<String> warnings() {
        return certificates.warnings(now, name -> true);
    }

    private Readings readings() {
        return MetricsCollector.readingsOf(null, metrics);
    }
}
