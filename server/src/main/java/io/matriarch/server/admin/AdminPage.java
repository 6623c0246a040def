package io.matriarch.server.admin;

import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.http.HttpHandler;

/**
 * The web console on the admin port. It is implemented in another module and loaded with {@link java.util.ServiceLoader}, so an embedded
 * server can run without it.
 */
public interface AdminPage {
    /** An open console, which handles requests until it is closed. */
    interface Open extends HttpHandler, AutoCloseable {
        @Override
        void close();
    }

    /**
     * Opens the console.
     *
     * @param prefix the common prefix of its paths, such as {@code /console}
     * @param server the server to show
     * @param isTls whether the admin port uses TLS
     */
    Open open(String prefix, PageServer server, AdminSettings.Console settings, boolean isTls);
}
