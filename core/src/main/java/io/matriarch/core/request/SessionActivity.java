package io.matriarch.core.request;

import io.matriarch.core.port.Now;

/**
 * The last activity of a client of this server.
 *
 * @param sessionId the client's global session
 * @param timeoutMillis the session timeout
 * @param at the time of the activity
 */
public record SessionActivity(long sessionId, int timeoutMillis, Now at) {}
