package io.matriarch.server.jmx;

import io.matriarch.server.admin.AskedServer;

/**
 * Registers the JMX beans of one server.
 *
 * @deprecated a server that is started from a zoo.cfg registers its beans itself
 */
@Deprecated
public final class ServerBeans implements AutoCloseable {
    private final JmxBeans beans;

    /** Creates the instance. No beans are registered until {@link #refresh} is called. */
    public ServerBeans(AskedServer server) {
        this.beans = new JmxBeans(server);
    }

    /** Updates the beans asynchronously. Call it whenever the role or the membership may have changed. */
    public void refresh() {
        beans.refresh();
    }

    @Override
    public void close() {
        beans.close();
    }
}
