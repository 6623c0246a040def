package io.matriarch.core.zab.role;

import io.matriarch.core.port.LinkId;
import io.matriarch.wire.ServerId;

/**
 * An up-to-date observer of this server.
 *
 * @param sid the observer's server id
 * @param link its connection
 */
public record ObserverLink(ServerId sid, LinkId link) {}
