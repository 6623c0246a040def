package io.matriarch.server.admin;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.http.HttpStream;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Refuses the HTTP requests that carry revoked credentials, and ends their streams. Thread-safe. */
final class RevocationGuard {
    /** The header with the credentials of a console user, such as {@code digest:ann:password}. */
    private static final String CONSOLE_LOGIN = "X-ZooKeeper-Auth";

    private static final Executor NEXT_CHECK = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private RevocationGuard() {}

    /**
     * Returns the response of {@code handler}, unless the request has revoked credentials.
     *
     * @param certified the identities of the certificate, even if the request may not use them
     */
    static CompletableFuture<HttpAnswer> answer(
            AskedServer server,
            HttpRequest request,
            List<Id> certified,
            Supplier<CompletableFuture<HttpAnswer>> handler) {
        AdminCaller caller = AdminCaller.asClient(server.config(), server, request)
                .with(certified)
                .issuedAt(request.issuedSeconds());
        String login = request.header(CONSOLE_LOGIN);
        int colon = login == null ? -1 : login.indexOf(':');
        if (login != null && colon > 0) {
            caller.authenticate(login.substring(0, colon), login.substring(colon + 1));
        }
        if (caller.role().isRevoked()) {
            return AdminPort.withMapper(
                    () -> CompletableFuture.completedFuture(
                            AdminPort.json(
                                    403,
                                    Map.of(
                                            Command.ERROR,
                                            "Not authorized: the caller's credentials are revoked. Ask an administrator for new ones."))));
        }
        return handler.get().thenApply(answer -> watched(answer, caller));
    }

    private static HttpAnswer watched(HttpAnswer answer, AdminCaller caller) {
        Consumer<HttpStream> source = answer.stream();
        if (source == null) {
            return answer;
        }
        return new HttpAnswer(answer.status(), answer.headers(), answer.body(), answer.file(), stream -> {
            AtomicBoolean isClosed = new AtomicBoolean();
            stream.whenClosed(() -> isClosed.set(true));
            source.accept(stream);
            endWhenRevoked(stream, caller, isClosed);
        });
    }

    private static void endWhenRevoked(HttpStream stream, AdminCaller caller, AtomicBoolean isClosed) {
        if (isClosed.get()) {
            return;
        } else if (caller.role().isRevoked()) {
            stream.end();
        } else {
            NEXT_CHECK.execute(() -> endWhenRevoked(stream, caller, isClosed));
        }
    }
}
