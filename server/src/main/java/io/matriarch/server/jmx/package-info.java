/**
 * The deprecated entry point to the JMX beans, which are in {@code server.internal.monitoring}.
 *
 * <p>May use: server.admin, server.internal.monitoring.
 */
@NullMarked
package io.matriarch.server.jmx;

import org.jspecify.annotations.NullMarked;
