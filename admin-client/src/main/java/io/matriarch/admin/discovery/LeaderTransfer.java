package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.core.request.acl.SessionToken;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Requests leadership transfers. A response is a line that starts with "done: " or "refused: ". */
public final class LeaderTransfer {
    /** The start of every release's response to an anonymous request from another host. */
    private static final String NOT_LOCAL = "refused: lead is taken from this machine only";

    private static final int SECRET_BYTES = 16;

    private LeaderTransfer() {}

    /** Asks {@code server} to make {@code target} the leader. Authenticates only if the server requires it. */
    public static String request(Network network, Address server, long target) throws IOException {
        String response =
                FourLetterWord.send(network, server, "lead " + target + "\n").strip();
        try {
            return response.startsWith(NOT_LOCAL) ? requestAsAdministrator(network, server, target) : response;
        } catch (CannotVerifyException e) {
            return response + ". Cannot authenticate as an administrator, which older servers do not support: "
                    + e.getMessage();
        }
    }

    /** Sends the request with the identities of a new session, which authenticates like any client. */
    public static String requestAsAdministrator(Network network, Address server, long target)
            throws IOException, CannotVerifyException {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        try (ReadingSession session = ReadingSession.open(server, network)) {
            String token = Long.toHexString(session.id()) + ":" + HexFormat.of().formatHex(secret);
            session.authenticate(Credentials.of(SessionToken.SCHEME, token));
            return FourLetterWord.send(network, server, "lead " + target + " " + token + "\n")
                    .strip();
        }
    }
}
