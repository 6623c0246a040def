package io.matriarch.server.client;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JVM and system properties that {@code envi} and the admin command {@code environment} report, in ZooKeeper's order. */
public final class ProcessEnvironment {
    private static final List<String> PROPERTIES = List.of(
            "java.version",
            "java.vendor",
            "java.home",
            "java.class.path",
            "java.library.path",
            "java.io.tmpdir",
            "java.compiler",
            "os.name",
            "os.arch",
            "os.version",
            "user.name",
            "user.home",
            "user.dir");

    private ProcessEnvironment() {}

    /** Returns the properties by name, without the server version and the host name. */
    public static Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        PROPERTIES.forEach(key -> fields.put(key, System.getProperty(key, "<NA>")));
        Runtime runtime = Runtime.getRuntime();
        fields.put("os.memory.free", megabytes(runtime.freeMemory()));
        fields.put("os.memory.max", megabytes(runtime.maxMemory()));
        fields.put("os.memory.total", megabytes(runtime.totalMemory()));
        return fields;
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + "MB";
    }
}
