package io.matriarch.server.config;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/** The syntaxes whose value is text. */
enum TextSyntax implements Syntax<String> {
    ANY,
    /** Empty text selects the default. */
    NOT_EMPTY,
    /** The name of a file that its reader checks. */
    FILE_NAME,
    /** The host of a client port. */
    CLIENT_HOST;

    @Override
    public @Nullable String parse(Key<String> key, String text, Settings settings) {
        if (this == CLIENT_HOST) {
            return parseHost(key, text, settings);
        }
        if (this == FILE_NAME) {
            return PathSyntax.asFileName(text);
        }
        return this == NOT_EMPTY && text.isEmpty() ? null : text;
    }

    /** Compat: an empty address means localhost, not all addresses. */
    private static String parseHost(Key<String> key, String text, Settings settings) {
        if (!text.isEmpty()) {
            String fault = HostName.syntaxErrorOf(text);
            if (fault != null) {
                settings.add(key, fault);
            }
            return text;
        }
        settings.warn(
                key,
                "an empty address means localhost, so clients on other machines cannot connect; remove the line to"
                        + " listen on all addresses");
        return InetAddress.getLoopbackAddress().getHostAddress();
    }
}
