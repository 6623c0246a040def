package io.matriarch.server.sasl;

import java.net.ConnectException;
import java.net.PortUnreachableException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns a Kerberos failure into a one-line message with a suggested fix. */
final class KerberosFailure {
    private static final int MAX_CAUSES = 12;

    /** Maps fragments of the JDK's error messages to fixes. */
    private static final Map<String, String> REMEDIES = new LinkedHashMap<>();

    static {
        REMEDIES.put(
                "Server not found in Kerberos database",
                "the KDC does not know the service principal; add it, or set quorum.auth.kerberos.servicePrincipal");
        REMEDIES.put("Client not found in Kerberos database", "the KDC has no such principal; add it");
        REMEDIES.put("Ticket expired", "obtain a new ticket, for example with kinit");
        REMEDIES.put("Clock skew", "synchronize the clocks of both hosts and the KDC");
        REMEDIES.put("Unable to obtain password", "the keytab has no key for that principal; export the keytab again");
        REMEDIES.put("Pre-authentication", "the keytab does not match the keys in the KDC; export the keytab again");
        REMEDIES.put(
                "Checksum failed",
                "the ticket is for a principal that is not in this server's keytab, or the keytab is outdated;"
                        + " export the keytab again");
        REMEDIES.put("Invalid argument (400)", "the ticket is for a principal that is not in this server's keytab");
        REMEDIES.put(
                "Cannot find key of appropriate type",
                "the keytab has no key of the ticket's encryption type;" + " export the keytab again");
        REMEDIES.put("Failed to find any Kerberos tgt", "there is no valid ticket; check the JAAS file");
        REMEDIES.put("Cannot locate KDC", "set the KDC in krb5.conf (-Djava.security.krb5.conf)");
        REMEDIES.put("Cannot locate default realm", "set the default realm in krb5.conf (-Djava.security.krb5.conf)");
        REMEDIES.put("timed out", "the KDC in krb5.conf does not respond");
        REMEDIES.put("Cannot contact any KDC", "the KDC in krb5.conf does not respond");
    }

    private KerberosFailure() {}

    static String explain(Throwable failure) {
        StringBuilder all = new StringBuilder();
        String messages = "";
        boolean isPortClosed = false;
        @Nullable Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            // The operating system translates the messages of these exceptions.
            isPortClosed |= cause instanceof ConnectException || cause instanceof PortUnreachableException;
            String message = cause.getMessage();
            if (message != null) {
                all.append(message).append('\n');
                // Use the outermost message that is more specific than "GSS initiate failed".
                if (messages.isEmpty() && !message.equals("GSS initiate failed") && !message.startsWith("java.")) {
                    messages = message;
                }
            }
            cause = cause.getCause();
        }
        String text = messages.isEmpty() ? String.valueOf(failure) : messages.strip();
        for (Map.Entry<String, String> remedy : REMEDIES.entrySet()) {
            if (all.indexOf(remedy.getKey()) >= 0) {
                return text + "; " + remedy.getValue();
            }
        }
        return isPortClosed ? text + "; the KDC in krb5.conf is not running or not reachable" : text;
    }
}
