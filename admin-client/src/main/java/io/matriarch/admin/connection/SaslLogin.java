package io.matriarch.admin.connection;

import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.SaslClientCallbackHandler;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.util.SecurityUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOPLogger;

/** Logs in with the JAAS section and settings of ZooKeeper's client, for a session that does not use that client. */
public final class SaslLogin {
    /** DIGEST-MD5 and Kerberos finish within three rounds. */
    private static final int MAX_ROUNDS = 8;

    private final ClientAccess access;
    private final ZKClientConfig settings;
    private final String section;

    /** Sends a token to the server and returns its response. */
    @FunctionalInterface
    public interface Transport {
        byte[] exchange(byte[] token) throws IOException;
    }

    public SaslLogin(ClientAccess access) {
        this.access = access;
        settings = access.settings();
        section = settings.getProperty(
                ZKClientConfig.LOGIN_CONTEXT_NAME_KEY, ZKClientConfig.LOGIN_CONTEXT_NAME_KEY_DEFAULT);
    }

    /** Returns whether SASL is enabled and the JAAS file has a section for clients. */
    public boolean isConfigured() {
        try {
            return settings.isSaslClientEnabled()
                    && Configuration.getConfiguration().getAppConfigurationEntry(section) != null;
        } catch (SecurityException | IllegalArgumentException unreadable) {
            // Compat: ZooKeeper's client also continues without SASL.
            return false;
        }
    }

    /** Authenticates a session with {@code server}. Throws IOException with the reason if that fails. */
    public void run(Address server, Transport transport) throws IOException {
        String obstacle = access.loginObstacle();
        if (obstacle != null) {
            throw new SaslException(obstacle);
        }
        Subject subject = subject();
        SaslClient client = SecurityUtils.createSaslClient(
                settings, subject, principal(server), "zookeeper", "zk-sasl-md5", NOPLogger.NOP_LOGGER, section);
        if (client == null) {
            throw new SaslException("no mechanism can use section " + section + " of the JAAS file");
        }
        try {
            byte[] token = client.hasInitialResponse() ? respond(subject, client, new byte[0]) : null;
            for (int round = 0; token != null || !client.isComplete(); round++) {
                if (round == MAX_ROUNDS) {
                    throw new SaslException("the server did not complete the login in " + MAX_ROUNDS + " rounds");
                }
                byte[] challenge = transport.exchange(token == null ? new byte[0] : token);
                token = client.isComplete() ? null : respond(subject, client, challenge);
            }
        } finally {
            client.dispose();
        }
    }

    private Subject subject() throws SaslException {
        try {
            LoginContext context = new LoginContext(section, new SaslClientCallbackHandler(null, section));
            context.login();
            Subject subject = context.getSubject();
            if (subject.getPrincipals().isEmpty()
                    && (subject.getPublicCredentials().isEmpty()
                            || subject.getPrivateCredentials().isEmpty())) {
                throw new LoginException("expected a principal, or a username and a password");
            }
            return subject;
        } catch (LoginException e) {
            throw new SaslException("section " + section + " of the JAAS file: " + e.getMessage(), e);
        }
    }

    /** Returns the server's Kerberos principal. */
    private String principal(Address server) throws IOException {
        String configured = settings.getProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL);
        if (configured != null) {
            return configured;
        }
        InetAddress selected = server.selected();
        InetAddress address = selected != null ? selected : InetAddress.getByName(server.host());
        boolean isCanonical = settings.getBoolean(ZKClientConfig.ZK_SASL_CLIENT_CANONICALIZE_HOSTNAME, true)
                && !address.getCanonicalHostName().equals(address.getHostAddress());
        return settings.getProperty(
                        ZKClientConfig.ZK_SASL_CLIENT_USERNAME, ZKClientConfig.ZK_SASL_CLIENT_USERNAME_DEFAULT)
                + "/" + (isCanonical ? address.getCanonicalHostName() : address.getHostName());
    }

    private static byte @Nullable [] respond(Subject subject, SaslClient client, byte[] challenge)
            throws SaslException {
        try {
            return Subject.callAs(subject, () -> client.evaluateChallenge(challenge));
        } catch (CompletionException e) {
            throw new SaslException(String.valueOf(e.getCause()), e);
        }
    }
}
