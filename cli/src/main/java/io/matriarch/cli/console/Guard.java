package io.matriarch.cli.console;

import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Who is answered at all. A page of somebody else's that is open in the same browser must neither read nor write here, though
 * it runs on this machine: its requests name another origin, or, if it had a name of its own lead here, another host.
 */
final class Guard {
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

    /**
     * @param isTls whether a certificate shows whom a browser speaks to
     * @param password what everybody has to know, under any name; null if nothing
     */
    Guard(boolean isTls, @Nullable String password) {
        this.isTls = isTls;
        this.password = password == null ? null : password.getBytes(StandardCharsets.UTF_8);
    }

    /** Why {@code request} is not answered; null if it is. */
    @Nullable
    HttpAnswer refusal(HttpRequest request) {
        String host = request.header("Host");
        if (host == null) {
            return HttpAnswer.text(400, "the request has no Host header\n");
        } else if (!isTls && password == null && !isLoopback(hostOf(host))) {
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
        // Browsers tell of requests without an origin whence they come. A link from elsewhere may lead here.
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

    /** Only names that lead here whatever a name server says. */
    static boolean isLoopback(String host) {
        return host.equals("localhost")
                || host.equals("[::1]")
                || host.equals("::1")
                || host.matches("127\\.\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}");
    }

    /** The same answer, with what a browser is to forbid. */
    static HttpAnswer sealed(HttpAnswer answer) {
        HttpAnswer sealed = answer;
        for (Map.Entry<String, String> header : HEADERS.entrySet()) {
            sealed = sealed.with(header.getKey(), header.getValue());
        }
        return sealed;
    }
}
