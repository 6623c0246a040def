/**
 * Reads and validates the server configuration. It comes from a ZooKeeper zoo.cfg with its myid and dynamic configuration files, or from
 * code that embeds a server.
 *
 * <p>Source: SURFACE-1 and SURFACE-2, ELECTION-5. May use: wire, core.quorum, storage.
 */
@NullMarked
package io.matriarch.server.config;

import org.jspecify.annotations.NullMarked;
