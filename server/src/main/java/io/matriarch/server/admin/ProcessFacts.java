package io.matriarch.server.admin;

import io.matriarch.server.client.ProcessEnvironment;
import io.matriarch.server.client.ServerVersion;
import io.matriarch.server.config.Secrets;
import io.matriarch.server.http.BlockingWork;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reports on the JVM and the operating system for admin commands. */
final class ProcessFacts {
    private ProcessFacts() {}

    /** Runs in the background, because the host name may need a DNS lookup. */
    static CompletableFuture<Map<String, Object>> environment() {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<String, Object> fields = new LinkedHashMap<>();
                    fields.put("zookeeper.version", ServerVersion.text());
                    fields.put("host.name", hostName());
                    fields.putAll(ProcessEnvironment.fields());
                    return fields;
                },
                BlockingWork.THREADS);
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            return "<NA>";
        }
    }

    /** Deviation: passwords are masked. */
    static Map<String, Object> systemProperties() {
        Map<String, Object> fields = new TreeMap<>();
        for (String name : System.getProperties().stringPropertyNames()) {
            fields.put(name, Secrets.shownProperty(name, System.getProperty(name, "")));
        }
        return fields;
    }
}
