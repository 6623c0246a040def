/**
 * ZooKeeper's JMX beans, which {@link JmxBeans} registers.
 *
 * <p>Source: SURFACE-6. May use: wire, core, server.admin, server.config, server.metrics, server.internal.inspection.
 */
@NullMarked
package io.matriarch.server.jmx;

import org.jspecify.annotations.NullMarked;
