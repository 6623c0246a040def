package io.matriarch.server.tls;

import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.link.PeerCertificate;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Readings;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Tracks the certificates of connected clients, and reports those that need a renewal (docs/reference/metrics.md). It is updated only when
 * a connection starts or ends. Thread-safe.
 */
public final class ClientCertificates {
    static final int MAX_SERIES = 200;
    static final int MAX_WARNINGS = 10;

    /** cert-manager issues certificates for 90 days by default. Longer ones are often renewed by hand. */
    private static final Duration SHORT_LIVED = Duration.ofDays(100);

    /** SPIRE renews after half of the lifetime, and cert-manager after two thirds. In the last tenth, the renewal is overdue. */
    private static final int OVERDUE_DIVISOR = 10;

    private final Duration notice;

    /** The number of connections with each certificate. */
    private final Map<Presented, Integer> connections = new ConcurrentHashMap<>();

    /**
     * A certificate as a connection presented it.
     *
     * @param warnFrom {@link Instant#MAX} if the connection never causes a warning
     */
    public record Presented(String subject, Instant expiry, Instant warnFrom) {
        boolean isExpiring(Instant now) {
            return !now.isBefore(warnFrom);
        }
    }

    /** Creates an empty table. No warning starts earlier than {@code notice} before the expiry. */
    public ClientCertificates(Duration notice) {
        this.notice = notice;
    }

    /** Adds a connection. Pass the result to {@link #disconnected} once. */
    public Presented connected(X509Certificate certificate, Instant now) {
        Instant expiry = certificate.getNotAfter().toInstant();
        Duration lifetime = Duration.between(certificate.getNotBefore().toInstant(), expiry);
        Instant overdue = expiry.minus(lifetime.dividedBy(OVERDUE_DIVISOR));
        // A connection keeps its first certificate, so it routinely outlives a short-lived one that was renewed on
        // time.
        boolean isRoutine = lifetime.compareTo(SHORT_LIVED) <= 0 && now.isBefore(overdue);
        Presented presented = new Presented(
                PeerCertificate.identity(certificate), expiry, isRoutine ? Instant.MAX : expiry.minus(notice));
        connections.merge(presented, 1, Integer::sum);
        return presented;
    }

    public void disconnected(Presented presented) {
        connections.computeIfPresent(presented, (same, count) -> count == 1 ? null : count - 1);
    }

    /** Returns a warning for each subject that needs a renewal and that {@code mayName} accepts. */
    public List<String> warnings(Instant now, Predicate<String> mayName) {
        List<Presented> expiring = bySubject(now, each -> each.isExpiring(now) && mayName.test(each.subject()));
        List<String> warnings = new ArrayList<>();
        expiring.stream()
                .limit(MAX_WARNINGS)
                .forEach(
                        each -> warnings.add("the certificate of the connected client " + LogText.escape(each.subject())
                                + (now.isAfter(each.expiry()) ? " expired at " : " expires at ") + each.expiry()
                                + "; install a renewed certificate in that client, and restart it"));
        if (expiring.size() > MAX_WARNINGS) {
            warnings.add((expiring.size() - MAX_WARNINGS)
                    + " more connected clients need a renewed certificate; see the metric "
                    + Readings.CLIENT_CERTIFICATE + "expiring");
        }
        return warnings;
    }

    /** Like {@link #warnings}, for a caller that may learn no subject. */
    public List<String> warningsWithoutNames(Instant now) {
        return bySubject(now, each -> each.isExpiring(now)).isEmpty()
                ? List.of()
                : List.of(
                        "a connected client needs a renewed certificate; an administrator sees its subject in the metric "
                                + Readings.CLIENT_CERTIFICATE + "expiring");
    }

    /** Registers the metrics. */
    public void measureIn(Metrics metrics) {
        gauge(
                metrics,
                "expiry_timestamp_seconds",
                "when the certificate with which a client connected expires, in Unix time",
                each -> each.expiry().getEpochSecond());
        gauge(
                metrics,
                "expiring",
                "1 if the certificate with which a client connected needs a renewal",
                each -> each.isExpiring(Instant.now()) ? 1 : 0);
    }

    private void gauge(Metrics metrics, String suffix, String help, ToLongFunction<Presented> value) {
        metrics.family(
                Readings.CLIENT_CERTIFICATE + suffix,
                Family.Type.GAUGE,
                help,
                () -> bySubject(Instant.now(), each -> true).stream()
                        .limit(MAX_SERIES)
                        .map(each -> new Family.Sample(
                                Map.of("subject", each.subject()), new Family.Amount(value.applyAsLong(each))))
                        .toList());
    }

    /** Returns the most urgent certificate of each subject, the most urgent first. */
    private List<Presented> bySubject(Instant now, Predicate<Presented> isIncluded) {
        Comparator<Presented> urgency = Comparator.comparing((Presented each) -> !each.isExpiring(now))
                .thenComparing(Presented::expiry)
                .thenComparing(Presented::subject);
        Map<String, Presented> found = new HashMap<>();
        connections.keySet().stream()
                .filter(isIncluded)
                .forEach(each -> found.merge(each.subject(), each, BinaryOperator.minBy(urgency)));
        return found.values().stream().sorted(urgency).toList();
    }
}
