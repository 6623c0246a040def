package io.matriarch.server.sasl;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import javax.security.auth.Subject;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Loads the service keys with which this server validates Kerberos tickets, as configured in a JAAS section. Unlike a ticket, the keys do
 * not expire and need no KDC. Clients that have a ticket can therefore authenticate while the KDC is down, and a replaced keytab takes
 * effect immediately. Thread-safe.
 */
final class KerberosKeys implements SaslExchange.Login {
    /** JAAS options that apply only to obtaining a ticket for outgoing connections. */
    private static final Set<String> OF_TICKETS = Set.of("useTicketCache", "ticketCache", "renewTGT");

    private final String section;
    private final Configuration all;
    private @Nullable Subject subject;

    KerberosKeys(String section, Configuration all) {
        this.all = all;
        this.section = section;
    }

    @Override
    public synchronized Subject subject() throws SaslException {
        Subject known = subject;
        if (known == null) {
            try {
                known = login();
            } catch (LoginException e) {
                throw new SaslException(
                        "this server cannot load the Kerberos keys of section " + section + " of its JAAS file: "
                                + KerberosFailure.explain(e),
                        e);
            }
            subject = known;
        }
        return known;
    }

    private Subject login() throws LoginException {
        LoginContext context = new LoginContext(
                section,
                new Subject(),
                callbacks -> {
                    throw new UnsupportedCallbackException(callbacks[0], "cannot prompt for a password; use a keytab");
                },
                new Configuration() {
                    @Override
                    public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
                        AppConfigurationEntry[] entries = all.getAppConfigurationEntry(name);
                        return entries == null ? null : withoutTicket(entries);
                    }
                });
        context.login();
        return context.getSubject();
    }

    private static AppConfigurationEntry[] withoutTicket(AppConfigurationEntry[] entries) {
        AppConfigurationEntry[] changed = new AppConfigurationEntry[entries.length];
        for (int i = 0; i < entries.length; i++) {
            Map<String, Object> options = new HashMap<>(entries[i].getOptions());
            options.keySet().removeAll(OF_TICKETS);
            options.put("isInitiator", "false");
            changed[i] =
                    new AppConfigurationEntry(entries[i].getLoginModuleName(), entries[i].getControlFlag(), options);
        }
        return changed;
    }
}
