package io.matriarch.server.admin;

import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.BodyTooLargeException;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;

/**
 * The command {@code shed_connections}, which closes a share of this server's client connections. Their sessions stay open. The caller
 * authenticates as for {@link DatabaseCommands}.
 *
 * <p>Deviation: a percentage that is not a number is an error. ZooKeeper treats it as 0.
 */
final class ShedCommand {
    private static final String NAME = "shed_connections";
    static final List<String> NAMES = List.of(NAME);

    private static final Logger LOG = LoggerFactory.getLogger(ShedCommand.class);
    private static final int MAX_BODY_BYTES = 1024;
    private static final String INVALID =
            "Invalid request body: expected a JSON object with a percentage from 0 to 100, such as {\"percentage\":25}";

    /** Compat: the number may be quoted, and a fraction is dropped. */
    private static final Pattern PERCENTAGE = Pattern.compile("(100|\\d{1,2})(?:\\.\\d+)?");

    private ShedCommand() {}

    static boolean isNamed(String name) {
        return name.equals(NAME) || name.equals("shed");
    }

    /** Handles a request. {@code name} is the command name or alias in it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    static CompletableFuture<HttpAnswer> answer(String name, HttpRequest request, AskedServer server) {
        return Command.ask(server, now -> {
                    AdminCaller caller = AdminCaller.at(now.config(), now, request);
                    HttpAnswer refusal = DatabaseCommands.refusal(
                            name, request, caller, now, tree -> caller.isExempt(tree) ? null : caller.whyNotAdmitted());
                    return refusal == null ? permitted(request, server) : CompletableFuture.completedFuture(refusal);
                })
                .thenCompose(answer -> answer);
    }

    private static CompletableFuture<HttpAnswer> permitted(HttpRequest request, AskedServer server) {
        if (!request.method().equals("POST")) {
            return CompletableFuture.completedFuture(
                    DatabaseCommands.error(405, NAME, "this command requires the method POST")
                            .with("Allow", "POST"));
        }
        return request.readBody(MAX_BODY_BYTES)
                .thenApplyAsync(ShedCommand::percentageIn, BlockingWork.JSON)
                .exceptionally(failure -> {
                    if (failure.getCause() instanceof BodyTooLargeException) {
                        return OptionalInt.empty();
                    }
                    throw new CompletionException(failure.getCause());
                })
                .thenCompose(percentage -> percentage.isPresent()
                        ? shed(percentage.getAsInt(), request, server)
                        : CompletableFuture.completedFuture(DatabaseCommands.error(400, NAME, INVALID)));
    }

    private static OptionalInt percentageIn(Bytes body) {
        try {
            JsonNode fields = Json.MAPPER
                    .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(body.asUtf8());
            Matcher number = PERCENTAGE.matcher(fields.path("percentage").asString(""));
            return number.matches() ? OptionalInt.of(Integer.parseInt(number.group(1))) : OptionalInt.empty();
        } catch (JacksonException e) {
            return OptionalInt.empty();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    private static CompletableFuture<HttpAnswer> shed(int percentage, HttpRequest request, AskedServer server) {
        return Command.ask(server, now -> now.shedConnections(percentage))
                .thenCompose(closed -> closed)
                .thenApply(closed -> {
                    LOG.info(
                            "Shed {} client connections ({}%) at the request of {}",
                            closed, percentage, request.remote().getAddress().getHostAddress());
                    Map<String, Object> fields = new LinkedHashMap<>();
                    fields.put("connections_shed", closed);
                    fields.put("percentage_requested", percentage);
                    return AdminPort.json(200, Command.page(NAME, fields));
                });
    }
}
