package io.matriarch.console.znode;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.history.ChangeHistory;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads past changes from the transaction log of the server that hosts the console. */
public final class ChangeLog {
    private static final int TIMEOUT_SECONDS = 10;

    /** An event id: the zxid, and optionally the event's index in its transaction. A bare zxid covers the whole transaction. */
    private static final Pattern ID = Pattern.compile("0x([0-9a-f]{1,15})(?:-(\\d{1,9}))?");

    private final PageServer server;

    public ChangeLog(PageServer server) {
        this.server = server;
    }

    /** Returns the position after the last applied transaction. Fails if the server keeps no log. */
    public CompletableFuture<Position> now() {
        return server.applied().thenApply(ChangeLog::after);
    }

    public CompletableFuture<ChangeHistory.Page> changes(List<Credentials> caller, String path, Position from) {
        return server.changes(proofs(caller), path, from);
    }

    /** Returns the position after the whole transaction. */
    public static Position after(Zxid zxid) {
        return new Position(zxid, Position.ALL);
    }

    /** Returns the position after the event with this id; null if the id is invalid. */
    public static @Nullable Position after(String id) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            return null;
        }
        Zxid zxid = new Zxid(Long.parseLong(parts.group(1), 16));
        return parts.group(2) == null ? after(zxid) : new Position(zxid, Integer.parseInt(parts.group(2)) + 1);
    }

    /** Returns the id of the last event before {@code position}. */
    public static String id(Position position) {
        return position.zxid() + (position.seen() == Position.ALL ? "" : "-" + (position.seen() - 1));
    }

    public static List<PageServer.Proof> proofs(List<Credentials> caller) {
        return caller.stream()
                .map(one -> new PageServer.Proof(one.scheme(), one.secret().asUtf8()))
                .toList();
    }

    /** Parses a session id in the API's format, {@code 0x…}. */
    public static long parseSessionId(String session) {
        return Long.parseUnsignedLong(session.substring(2), 16);
    }

    /** Waits for the result; returns {@code otherwise} on failure or timeout. */
    public static <T> @Nullable T await(CompletableFuture<? extends @Nullable T> answer, @Nullable T otherwise) {
        try {
            return answer.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            return otherwise;
        }
    }
}
