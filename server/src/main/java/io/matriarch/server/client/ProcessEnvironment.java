package io.matriarch.server.client;

import io.matriarch.server.metrics.ProcessInfo;
import java.util.Map;

/**
 * The JVM and system properties that {@code envi} and the admin command {@code environment} report, in ZooKeeper's order.
 *
 * @deprecated use the admin command {@code environment}
 */
@Deprecated
public final class ProcessEnvironment {

    private ProcessEnvironment() {}

    /** Returns the properties by name, without the server version and the host name. */
    public static Map<String, String> fields() {
        return ProcessInfo.environment();
    }
}
