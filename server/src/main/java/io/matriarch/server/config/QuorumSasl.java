package io.matriarch.server.config;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings for SASL between servers, from quorum.auth.* and the JAAS file (SURFACE-8.4).
 *
 * @param authenticates whether this server authenticates on every outgoing connection
 * @param requires whether incoming connections must authenticate
 * @param initiator the credentials for outgoing connections
 * @param acceptor how incoming connections are verified
 * @param reloadable the credentials from the latest valid JAAS file; null if they never change
 */
public record QuorumSasl(
        boolean authenticates,
        boolean requires,
        Initiator initiator,
        Acceptor acceptor,
        @Nullable ReloadableJaas<QuorumSasl> reloadable) {
    /** Creates settings with credentials that never change. */
    public QuorumSasl(boolean authenticates, boolean requires, Initiator initiator, Acceptor acceptor) {
        this(authenticates, requires, initiator, acceptor, null);
    }

    /** This server's credentials for outgoing connections. */
    public sealed interface Initiator {}

    /** The credentials with which this server verifies incoming connections. */
    public sealed interface Acceptor {}

    /** DIGEST-MD5 credentials: a user name and a password. */
    public record Password(String user, String password) implements Initiator {
        /** Omits the password. */
        @Override
        public String toString() {
            return "user " + user;
        }
    }

    /**
     * DIGEST-MD5 verification.
     *
     * @param byUser the passwords of the accepted users, by user name
     * @param alternatesByUser a second accepted password for some of these users, for password rotation
     */
    public record Passwords(Map<String, String> byUser, Map<String, String> alternatesByUser) implements Acceptor {
        /** Copies the maps. */
        public Passwords {
            byUser = Map.copyOf(byUser);
            alternatesByUser = Map.copyOf(alternatesByUser);
        }

        /** Accepts one password for each user. */
        public Passwords(Map<String, String> byUser) {
            this(byUser, Map.of());
        }

        /** Omits the passwords. */
        @Override
        public String toString() {
            return byUser.size() + " users";
        }
    }

    /**
     * GSSAPI credentials: a Kerberos ticket.
     *
     * @param section the JAAS section that configures the login
     * @param service the first component of the other servers' principals
     * @param host the second component; {@code _HOST} is replaced with the host being connected to
     */
    public record Ticket(String section, String service, String host) implements Initiator {}

    /**
     * GSSAPI verification with the keys of a Kerberos principal. Between servers, it accepts principals whose host is a member.
     *
     * @param section the JAAS section that specifies the keytab
     */
    public record Keys(String section) implements Acceptor {}

    /** Returns settings that use DIGEST-MD5 in both directions. */
    public static QuorumSasl digest(
            boolean authenticates, boolean requires, String user, String password, Map<String, String> passwords) {
        return new QuorumSasl(authenticates, requires, new Password(user, password), new Passwords(passwords));
    }
}
