package io.matriarch.wire.client;

import io.matriarch.wire.Bytes;
import java.security.MessageDigest;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Derives the password of a session: 16 bytes from {@link Random}, seeded with the session id XOR 0xB3415C00.
 *
 * <p>Compat: the password depends only on the id and is therefore not a secret. All servers of a mixed ensemble must derive the same one,
 * or clients could not move between them (ZAB-12).
 */
public final class SessionPassword {
    private static final long SALT = 0xB3415C00L;

    private SessionPassword() {}

    /** The password of {@code sessionId}. */
    public static Bytes of(long sessionId) {
        byte[] password = new byte[ConnectResponse.PASSWORD_BYTES];
        new Random(sessionId ^ SALT).nextBytes(password);
        return Bytes.wrap(password);
    }

    /** Whether {@code password} is the password of {@code sessionId}. The comparison takes constant time. */
    public static boolean matches(long sessionId, @Nullable Bytes password) {
        return password != null && MessageDigest.isEqual(of(sessionId).array(), password.toByteArray());
    }
}
