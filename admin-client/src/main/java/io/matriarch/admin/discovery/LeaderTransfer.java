package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.core.request.acl.SessionToken;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;

/** Requests leadership transfers. A response is a line that starts with "done: " or "refused: ". */
public final class LeaderTransfer {
    /** The start of the response to an anonymous request from another host. */
    private static final String NOT_LOCAL = "refused: lead is taken from this machine only";

    private static final int SECRET_BYTES = 16;

    private static final String DONE = "done: ";
    private static final String REFUSED = "refused: ";
    private static final int SERVICE_SECONDS = 10;

    private LeaderTransfer() {}

    /** Whether the target leads now, and the server's explanation. */
    public record Result(boolean isDone, String message) {}

    /** Like {@link #request}, and then waits until {@code server} is serving again. */
    public static Result complete(Network network, Address server, long target) throws IOException {
        long beganNanos = System.nanoTime();
        String answer = request(network, server, target);
        if (answer.startsWith(REFUSED)) {
            String reason = answer.substring(REFUSED.length());
            return new Result(reason.equals("server " + target + " is already the leader"), reason);
        } else if (!answer.startsWith(DONE)) {
            throw new IOException("unexpected response: " + answer);
        }
        awaitService(network, server, beganNanos);
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
        return new Result(
                true, answer.substring(DONE.length()) + "; " + server + " is serving after " + millis + " ms");
    }

    /** Waits until the queried server is serving again, as the new leader or as its follower. */
    private static void awaitService(Network network, Address asked, long beganNanos) throws IOException {
        while (!FourLetterWord.send(network, asked, "srvr").contains("\nMode: ")) {
            if (System.nanoTime() - beganNanos > TimeUnit.SECONDS.toNanos(SERVICE_SECONDS)) {
                throw new IOException("the server did not resume serving within " + SERVICE_SECONDS
                        + " s of the leadership transfer");
            }
        }
    }

    /** Asks {@code server} to make {@code target} the leader. Authenticates only if the server requires it. */
    public static String request(Network network, Address server, long target) throws IOException {
        String response =
                FourLetterWord.send(network, server, "lead " + target + "\n").strip();
        try {
            return response.startsWith(NOT_LOCAL) ? requestAsAdministrator(network, server, target) : response;
        } catch (CannotVerifyException e) {
            return response + ". Cannot authenticate as an administrator: " + e.getMessage();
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
