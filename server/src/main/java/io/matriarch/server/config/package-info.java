/**
 * Reads and validates the server configuration. It comes from a ZooKeeper zoo.cfg with its myid and dynamic configuration files, or from
 * code that embeds a server.
 *
 * <p>Each {@code *Keys} class declares the settings of one subject, and {@code ConfigReader} evaluates them in order. The {@code *Rules}
 * classes validate the result, whether it came from a file or from code. Each error or warning is a {@code Problem}, which holds no
 * secret and is formatted only for output.
 *
 * <p>Source: SURFACE-1 and SURFACE-2, ELECTION-5. May use: wire, core, storage, server.auth.
 */
@NullMarked
package io.matriarch.server.config;

import org.jspecify.annotations.NullMarked;
