package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.jmx.ServerBeans;

/**
 * Registers JMX beans for a server that was started from a zoo.cfg. An embedded server that is configured in code registers none, so that
 * it does not interfere with the application's beans.
 */
final class JmxRegistration {
    private JmxRegistration() {}

    @SuppressWarnings("FutureReturnValueIgnored") // ends with the server
    static void begin(ServerConfig config, ServerHost host, TraceLog traces) {
        if (config.configFile().isEmpty()) {
            return;
        }
        ServerBeans beans = new ServerBeans(host.admin());
        traces.addListener(event -> {
            if (event instanceof TraceEvent.RoleChanged
                    || event instanceof TraceEvent.ReadOnlyChanged
                    || event instanceof TraceEvent.ConfigurationAgreed) {
                beans.refresh();
            }
        });
        beans.refresh();
        host.halted().thenRun(beans::close);
    }
}
