package io.matriarch.cli.ensemble;

import static io.matriarch.admin.discovery.Reports.ensemble;
import static io.matriarch.admin.discovery.Reports.following;
import static io.matriarch.admin.discovery.Reports.leading;
import static io.matriarch.admin.discovery.Reports.overloaded;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.restart.RestartPlan;
import io.matriarch.admin.status.EnsembleWarnings;
import io.matriarch.admin.status.StatusJson;
import io.matriarch.core.database.Overload;
import io.matriarch.core.database.OverloadLog;
import io.matriarch.server.metrics.OverloadCount;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OverloadStatusTest {
    private static final long ZXID = 0x5_0000_2000L;

    private final OverloadLog log = new OverloadLog();

    @ParameterizedTest
    @EnumSource(Overload.class)
    void eachCauseIsShownButIsNoWarning(Overload cause) {
        log.add(cause, 1, 0, effect -> {}, () -> "the details\033[2J");

        assertThat(text(0)).contains("Overload on server 3", "the details").doesNotContain("on server 1", "\033");
        assertThat(json()).contains(cause.name().toLowerCase(Locale.ROOT), "the details");
        assertThat(EnsembleWarnings.of(report(0), null)).isEmpty();
        assertThat(RestartPlan.obstacles(report(0))).isEmpty();
    }

    @Test
    void briefWaitsAppearOnlyInJson() {
        assertThat(json()).doesNotContain("overload");
        log.add(Overload.REQUEST_DELAYED);
        log.add(Overload.RESPONSE_DELAYED);

        assertThat(text(0)).doesNotContain("Overload");
        assertThat(json()).contains("request_delayed", "response_delayed");
    }

    @Test
    void aPastRejectionKeepsOnlyItsCount() {
        log.add(Overload.TREE_FULL, 1, 0, effect -> {}, () -> "the details");

        assertThat(text(3_600_000)).contains("full: 1").doesNotContain("the details", "minute");
    }

    @Test
    void redactionKeepsTheLinesAboutServers() {
        log.add(Overload.TREE_FULL, 1, 0, effect -> {}, () -> "/secret");
        log.add(Overload.LEARNER_DROPPED, 2, 0, effect -> {}, () -> "server 2");

        assertThat(OverloadCount.of(log, 0).stream()
                        .map(count -> count.redacted().line()))
                .containsExactlyInAnyOrder("", "server 2");
    }

    private EnsembleReport report(long wallMillis) {
        return ensemble(
                following(1, ZXID),
                following(2, ZXID),
                overloaded(leading(3, ZXID), OverloadCount.of(log, wallMillis)));
    }

    private String text(long wallMillis) {
        StringWriter out = new StringWriter();
        new StatusText(new PrintWriter(out)).print(report(wallMillis), null, List.of());
        return out.toString();
    }

    private String json() {
        return new StatusJson().of(report(0), null, List.of());
    }
}
