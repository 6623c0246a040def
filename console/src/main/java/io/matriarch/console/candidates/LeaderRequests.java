package io.matriarch.console.candidates;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.leader.ControlResult;
import io.matriarch.admin.leader.LeaderControl;
import io.matriarch.admin.report.Progress;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.RequestParameters;
import io.matriarch.server.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.apache.zookeeper.KeeperException;
import tools.jackson.databind.node.ObjectNode;

/** Handles the API's requests to the leader of an election or a job. */
public final class LeaderRequests {
    public static final Set<String> ENDPOINTS =
            Set.of("leader/step-down", "leader/run", "leader/pause", "leader/resume");

    /** Each request blocks a worker thread, so half of the workers stay free. */
    private static final int MAX_IN_FLIGHT = 4;

    private static final int DEFAULT_TIMEOUT_MILLIS = 30_000;
    private static final int MAX_TIMEOUT_MILLIS = 300_000;

    private final SessionPool sessions;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

    /** An HTTP status and its body. */
    public record Response(int status, ObjectNode body) {}

    public LeaderRequests(SessionPool sessions) {
        this.sessions = sessions;
    }

    /** Handles a write to one of {@link #ENDPOINTS}, and waits for its outcome. */
    public Response answer(String endpoint, HttpRequest request, List<Credentials> caller)
            throws ApiException, KeeperException, InterruptedException {
        if (!request.method().equals("POST")) {
            throw new ApiException(405, "BAD_METHOD", request.method() + " is not supported for " + endpoint);
        }
        String path = RequestParameters.parameter(request, "path", "");
        RequestParameters.requirePath(path);
        int timeoutMillis =
                RequestParameters.count(request, "timeoutMillis", DEFAULT_TIMEOUT_MILLIS, MAX_TIMEOUT_MILLIS);
        Duration rest = Duration.ofMillis(
                RequestParameters.count(request, "forMillis", 1000, (int) LeaderControl.MAX_REST.toMillis()));
        if (!inFlight.tryAcquire()) {
            throw new ApiException(
                    503, "BUSY", MAX_IN_FLIGHT + " requests are already waiting for leaders; retry later");
        }
        try (SessionPool.Session session = sessions.unshared(caller)) {
            LeaderControl control = new LeaderControl(session.client(), path, timeoutMillis, Progress.NONE);
            return response(
                    switch (endpoint) {
                        case "leader/step-down" ->
                            control.stepDown(request.parameter("to"), rest, request.parameter("leader"));
                        case "leader/run" -> control.run();
                        case "leader/pause" -> control.pause();
                        case "leader/resume" -> control.resume();
                        default -> throw new IllegalArgumentException("unknown endpoint " + endpoint);
                    });
        } finally {
            inFlight.release();
        }
    }

    private static Response response(ControlResult result) {
        ObjectNode body =
                result.toJson().put("generalOutcome", result.outcome().general().id());
        return switch (result.outcome()) {
            case DONE -> new Response(200, body);
            case ACCEPTED -> new Response(202, body);
            // Not 5xx for an unknown outcome, because proxies and clients would repeat the request.
            case REFUSED, WITHDRAWN, OTHER_LEADER, UNKNOWN ->
                new Response(409, body.put("error", result.outcome().name()));
        };
    }
}
