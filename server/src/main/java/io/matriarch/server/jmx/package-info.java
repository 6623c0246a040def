/**
 * The server's JMX beans, with the same names, attributes and operations as in ZooKeeper (SURFACE-6).
 *
 * <p>May use: core.peer, server.admin, server.client, server.config, server.metrics, java.management.
 */
@NullMarked
package io.matriarch.server.jmx;

import org.jspecify.annotations.NullMarked;
