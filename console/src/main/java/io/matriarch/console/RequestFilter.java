package io.matriarch.console;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks the password and rejects requests from other websites that are open in the user's browser. The Origin check stops cross-origin
 * requests, and the Host check stops DNS rebinding.
 */
final class RequestFilter {
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Cross-Origin-Opener-Policy",
            "same-origin");

    private final boolean isTls;
    private final byte @Nullable [] password;
    private final @Nullable LocalUsers exempt;

    /**
     * Creates the filter.
     *
     * @param isTls whether the port uses TLS, so that the browser verifies the host name
     * @param password the required password, with any user name; null if none is required
     * @param exempt the users who need no password on loopback; null for none
     */
    RequestFilter(boolean isTls, @Nullable String password, @Nullable LocalUsers exempt) {
        this.exempt = exempt;
        this.isTls = isTls;
        this.password = password == null ? null : password.getBytes(StandardCharsets.UTF_8);
    }

    /** Completes with an error response if {@code request} is not allowed. */
    CompletableFuture<Optional<HttpAnswer>> check(HttpRequest request) {
        HttpAnswer refusal = refusal(request);
        LocalUsers users = exempt;
        // A web page has the identity of the browser's user. After DNS rebinding, it names its own host.
        if (refusal == null
                || users == null
                || refusal.status() != 401
                || !isLoopback(hostOf(String.valueOf(request.header("Host"))))) {
            return CompletableFuture.completedFuture(Optional.ofNullable(refusal));
        }
        return CompletableFuture.supplyAsync(
                () -> users.whyRefused(request.remote(), request.local()) == null
                        ? Optional.empty()
                        : Optional.of(refusal),
                BlockingWork.THREADS);
    }

    private @Nullable HttpAnswer refusal(HttpRequest request) {
        String host = request.header("Host");
        if (host == null) {
            return HttpAnswer.text(400, "the request has no Host header\n");
        } else if (!(isTls && request.isTls()) && password == null && !isLoopback(hostOf(host))) {
            return HttpAnswer.text(403, "host " + hostOf(host) + " is not allowed; use localhost\n");
        } else if (isForeign(request, host)) {
            return HttpAnswer.text(403, "cross-origin requests are not allowed\n");
        } else if (!knowsPassword(request.header("Authorization"))) {
            return HttpAnswer.text(401, "the password is missing or wrong\n")
                    .with("WWW-Authenticate", "Basic realm=\"Matriarch\", charset=\"UTF-8\"");
        }
        return null;
    }

    private static boolean isForeign(HttpRequest request, String host) {
        String origin = request.header("Origin");
        if (origin != null) {
            int authority = origin.indexOf("://");
            return authority < 0 || !origin.substring(authority + 3).equalsIgnoreCase(host);
        }
        // Without Origin, browsers report the source in Sec-Fetch-Site. Following a link from another site is allowed.
        return "cross-site".equals(request.header("Sec-Fetch-Site"))
                && !"navigate".equals(request.header("Sec-Fetch-Mode"));
    }

    private boolean knowsPassword(@Nullable String authorization) {
        byte[] wanted = password;
        if (wanted == null) {
            return true;
        } else if (authorization == null || !authorization.startsWith("Basic ")) {
            return false;
        }
        try {
            String given = new String(
                    Base64.getDecoder().decode(authorization.substring("Basic ".length())), StandardCharsets.UTF_8);
            return MessageDigest.isEqual(
                    given.substring(given.indexOf(':') + 1).getBytes(StandardCharsets.UTF_8), wanted);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static String hostOf(String header) {
        int end = header.startsWith("[") ? header.indexOf(']') + 1 : header.indexOf(':');
        return (end > 0 ? header.substring(0, end) : header).toLowerCase(Locale.ROOT);
    }

    /** Returns whether {@code host} refers to loopback regardless of DNS. */
    static boolean isLoopback(String host) {
        return host.equals("localhost")
                || host.equals("[::1]")
                || host.equals("::1")
                || host.matches("127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}");
    }

    /** Adds the security headers to a response. */
    static HttpAnswer withSecurityHeaders(HttpAnswer answer) {
        HttpAnswer sealed = answer;
        for (Map.Entry<String, String> header : HEADERS.entrySet()) {
            sealed = sealed.with(header.getKey(), header.getValue());
        }
        return sealed;
    }
}
