package io.matriarch.server.admin;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The route {@code /stopping}, where a stop hook announces that its server is about to stop. The hooks of other servers read it, so that
 * they do not all stop at once. The announcement does not affect the server. Called on the HTTP thread.
 */
final class StopAnnouncement {
    /** An announcement lapses after this time, so that a stop that never happens does not block others. */
    static final int LIFETIME_SECONDS = 30;

    private static final int TRANSFER_TIMEOUT_SECONDS = 10;
    private static final String NONE = "no";
    private static final List<String> STATES = List.of(NONE, "waiting", "leaving");

    private final LongSupplier clockNanos;
    private String state = NONE;
    private long sinceNanos;

    StopAnnouncement(LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
    }

    CompletableFuture<HttpAnswer> answer(HttpRequest request, @Nullable AskedServer server) {
        if (request.method().equals("GET") || request.method().equals("HEAD")) {
            return respond(200, state()).thenApply(answer -> answer.with("Members", membersOf(server)));
        }
        // A web page can send a POST to localhost, but not a PUT.
        if (!request.method().equals("PUT")) {
            return respond(405, "use GET or PUT").thenApply(answer -> answer.with("Allow", "GET, HEAD, PUT"));
        }
        if (server == null || request.parameter("successor") == null) {
            return change(request, server);
        }
        CallerAccess caller = Commands.roleOf(server, request);
        return (caller.mayAdminister()
                        ? change(request, server)
                        : respond(
                                403,
                                "refused: applications are isolated, so only an administrator can name a successor"))
                .whenComplete((answer, failure) ->
                        server.audit(caller, "transfer_leadership", failure == null && answer.status() == 200));
    }

    private CompletableFuture<HttpAnswer> change(HttpRequest request, @Nullable AskedServer server) {
        return change(
                request.remote().getAddress().isLoopbackAddress(),
                request.parameter("state"),
                request.parameter("successor"),
                server);
    }

    /** Sets the state, and asks for a transfer of leadership if {@code successor} is not null. */
    CompletableFuture<HttpAnswer> change(
            boolean isLocal, @Nullable String next, @Nullable String successor, @Nullable AskedServer server) {
        if (!isLocal) {
            return respond(403, "refused: a stop can be announced only from localhost");
        }
        if (next == null || !STATES.contains(next)) {
            return respond(400, "refused: state must be one of " + String.join(", ", STATES));
        }
        if (successor != null && !successor.matches("\\d{1,18}")) {
            return respond(400, "refused: successor must be a server id");
        }
        state = next;
        sinceNanos = clockNanos.getAsLong();
        return successor == null || server == null
                ? respond(200, next)
                : transfer(server, new ServerId(Long.parseLong(successor)));
    }

    String state() {
        return clockNanos.getAsLong() - sinceNanos < TimeUnit.SECONDS.toNanos(LIFETIME_SECONDS) ? state : NONE;
    }

    /** Returns the ids in the configuration that the server started with. Unlike the voting view, they are known without a quorum. */
    private static String membersOf(@Nullable AskedServer server) {
        return server == null
                ? ""
                : server.config().members().stream()
                        .map(member -> String.valueOf(member.sid()))
                        .collect(Collectors.joining(" "));
    }

    private static CompletableFuture<HttpAnswer> transfer(AskedServer server, ServerId successor) {
        CompletableFuture<CompletableFuture<String>> started = new CompletableFuture<>();
        server.ask(now -> started.complete(now.transferLeadership(successor)));
        return started.thenCompose(result -> result)
                .completeOnTimeout("refused: the server did not respond", TRANSFER_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenCompose(text -> respond(text.startsWith("done") ? 200 : 409, text.strip()));
    }

    private static CompletableFuture<HttpAnswer> respond(int status, String line) {
        return CompletableFuture.completedFuture(
                HttpAnswer.text(status, line + "\n").with("Cache-Control", "no-store"));
    }
}
