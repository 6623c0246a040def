package io.matriarch.server.sasl;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import javax.security.auth.Subject;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Logs in to Kerberos with a JAAS section on first use, and again on the first use after 80% of the ticket's lifetime. There is no
 * background renewal. A login contacts the KDC and can block for minutes, so it must not run on the core thread. Thread-safe.
 */
final class KerberosLogin implements SaslExchange.Login {
    private static final double RENEWED_AFTER = 0.8;

    private final String section;
    private final Configuration modules;
    private final Consumer<String> warnings;
    private final Clock clock;
    private @Nullable Subject subject;

    /**
     * Creates a login that has not run yet.
     *
     * @param warnings receives a message when renewal fails but the current ticket is still valid
     */
    KerberosLogin(String section, Configuration modules, Consumer<String> warnings, Clock clock) {
        this.section = section;
        this.modules = modules;
        this.warnings = warnings;
        this.clock = clock;
    }

    @Override
    public synchronized Subject subject() throws SaslException {
        Subject known = subject;
        KerberosTicket ticket = known == null ? null : ticketOf(known);
        if (known != null && (ticket == null || elapsedFraction(ticket) < RENEWED_AFTER)) {
            return known;
        }
        try {
            Subject fresh = login();
            subject = fresh;
            return fresh;
        } catch (LoginException e) {
            String why =
                    "Kerberos login failed for section " + section + " of the JAAS file: " + KerberosFailure.explain(e);
            if (known == null || ticket == null || elapsedFraction(ticket) >= 1) {
                throw new SaslException(why, e);
            }
            warnings.accept(why + "; the current ticket is valid until "
                    + ticket.getEndTime().toInstant());
            return known;
        }
    }

    /** Returns the subject's principal, such as zkquorum/host@REALM. */
    static String principalOf(Subject subject) throws SaslException {
        for (KerberosPrincipal principal : subject.getPrincipals(KerberosPrincipal.class)) {
            return principal.getName();
        }
        throw new SaslException("the Kerberos login returned no principal");
    }

    /** Returns the expiry time of the subject's ticket, or a time in the past if it has no ticket. */
    static Instant endOf(Subject subject) {
        KerberosTicket ticket = ticketOf(subject);
        return ticket == null ? Instant.EPOCH : ticket.getEndTime().toInstant();
    }

    private Subject login() throws LoginException {
        Subject fresh = new Subject();
        LoginContext context = new LoginContext(
                section,
                fresh,
                callbacks -> {
                    throw new UnsupportedCallbackException(
                            callbacks[0], "cannot prompt for a password; use a keytab or a ticket cache");
                },
                modules);
        context.login();
        return context.getSubject();
    }

    private static @Nullable KerberosTicket ticketOf(Subject subject) {
        synchronized (subject.getPrivateCredentials()) {
            for (KerberosTicket ticket : subject.getPrivateCredentials(KerberosTicket.class)) {
                if (ticket.getServer().getName().startsWith("krbtgt/")) {
                    return ticket;
                }
            }
        }
        return null;
    }

    /** Returns the elapsed fraction of a ticket's lifetime: 0 at its start, 1 at its expiry, and more after that. */
    private double elapsedFraction(KerberosTicket ticket) {
        Instant start = (ticket.getStartTime() == null ? ticket.getAuthTime() : ticket.getStartTime()).toInstant();
        long life = Duration.between(start, ticket.getEndTime().toInstant()).toMillis();
        return (double) Duration.between(start, clock.instant()).toMillis() / Math.max(1, life);
    }
}
