package io.matriarch.core.session;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.SessionPassword;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives session passwords from a list of secrets (ADR 21). The first secret issues passwords, and all of them verify. A client stores the
 * password of each handshake, so it changes to the first secret whenever it reconnects. Immutable.
 *
 * <p>A password is the four bytes "MTRC", followed by the first 12 bytes of the HMAC-SHA256 of the session id.
 */
public final class SessionPasswords {
    /** Stands for ZooKeeper's formula in a list of secrets. Anyone can derive those passwords. */
    public static final String ZOOKEEPER = "zookeeper";

    /** ZooKeeper's passwords. */
    public static final SessionPasswords DERIVABLE = new SessionPasswords(List.of(ZOOKEEPER));

    private static final Bytes MAGIC = Bytes.utf8("MTRC");
    private static final String ALGORITHM = "HmacSHA256";
    private static final int FINGERPRINT_BYTES = 4;

    private final List<String> secrets;
    private final boolean isGenerated;

    /** The result of verifying a password. */
    public enum Match {
        VALID,
        /** A server with other secrets may have issued the password. */
        FOREIGN,
        /** No server has issued the password for this session. */
        WRONG
    }

    /** Creates the passwords for a list that is not empty. */
    public SessionPasswords(List<String> secrets) {
        this(secrets, false);
    }

    private SessionPasswords(List<String> secrets, boolean isGenerated) {
        if (secrets.isEmpty() || secrets.contains("")) {
            throw new IllegalArgumentException("session passwords need a secret");
        }
        this.secrets = List.copyOf(secrets);
        this.isGenerated = isGenerated;
    }

    /**
     * Returns the setting of a server without a secret file, which uses the secret of its ensemble.
     *
     * @param random {@link EnsembleSecret#VALUE_BYTES} bytes that become that secret if this server must create it. The host supplies them,
     *     because the core's seed can be guessed.
     */
    public static SessionPasswords generated(byte[] random) {
        return new SessionPasswords(List.of(HexFormat.of().formatHex(random)), true);
    }

    boolean isGenerated() {
        return isGenerated;
    }

    /** Returns the secret for an ensemble that this server founds. */
    EnsembleSecret newSecret() {
        return isGenerated ? EnsembleSecret.active(secrets.get(0)) : EnsembleSecret.NONE;
    }

    /** Retires {@code ensemble} if this server's file issues ZooKeeper's passwords, so that they stay valid when the file is removed. */
    EnsembleSecret restrict(EnsembleSecret ensemble) {
        return secrets.get(0).equals(ZOOKEEPER) ? ensemble.retired() : ensemble;
    }

    /**
     * Returns the passwords of a server with this setting in an ensemble with that secret. A file that accepts derivable passwords also
     * accepts the ensemble's, so the steps that change the passwords are the same for all ensembles.
     */
    SessionPasswords including(EnsembleSecret ensemble) {
        if (isGenerated) {
            return switch (ensemble.state()) {
                case NONE -> DERIVABLE;
                case LOST -> this;
                case ACTIVE -> new SessionPasswords(List.of(ensemble.value()));
                case RETIRED -> new SessionPasswords(List.of(ZOOKEEPER, ensemble.value()));
            };
        }
        return ensemble.hasValue() && secrets.contains(ZOOKEEPER)
                ? new SessionPasswords(Stream.concat(secrets.stream(), Stream.of(ensemble.value()))
                        .distinct()
                        .toList())
                : this;
    }

    /** Returns the password that a handshake gives to the client. */
    public Bytes of(long sessionId) {
        return derive(secrets.get(0), sessionId);
    }

    /** Verifies a password. The time does not depend on how much of it is right. */
    public Match verify(long sessionId, @Nullable Bytes password) {
        if (password == null || password.length() != ConnectResponse.PASSWORD_BYTES) {
            return Match.WRONG;
        }
        for (String secret : secrets) {
            if (MessageDigest.isEqual(derive(secret, sessionId).toByteArray(), password.toByteArray())) {
                return Match.VALID;
            }
        }
        boolean isWellFormed =
                password.slice(0, MAGIC.length()).equals(MAGIC) || SessionPassword.matches(sessionId, password);
        return isWellFormed ? Match.FOREIGN : Match.WRONG;
    }

    /** Returns a public name for each secret, in order: {@link #ZOOKEEPER}, or eight hexadecimal digits. */
    public List<String> fingerprints() {
        return secrets.stream()
                .map(secret -> secret.equals(ZOOKEEPER)
                        ? ZOOKEEPER
                        : HexFormat.of().formatHex(hmac(secret, Bytes.utf8("fingerprint")), 0, FINGERPRINT_BYTES))
                .toList();
    }

    private static Bytes derive(String secret, long sessionId) {
        if (secret.equals(ZOOKEEPER)) {
            return SessionPassword.of(sessionId);
        }
        JuteWriter id = new JuteWriter(Long.BYTES);
        id.writeLong(sessionId);
        byte[] password = Arrays.copyOf(MAGIC.toByteArray(), ConnectResponse.PASSWORD_BYTES);
        System.arraycopy(hmac(secret, id.toBytes()), 0, password, MAGIC.length(), password.length - MAGIC.length());
        return Bytes.wrap(password);
    }

    private static byte[] hmac(String secret, Bytes message) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(Bytes.utf8(secret).toByteArray(), ALGORITHM));
            return mac.doFinal(message.toByteArray());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, e);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SessionPasswords passwords
                && secrets.equals(passwords.secrets)
                && isGenerated == passwords.isGenerated;
    }

    @Override
    public int hashCode() {
        return secrets.size();
    }

    @Override
    public String toString() {
        return "SessionPasswords" + fingerprints();
    }
}
