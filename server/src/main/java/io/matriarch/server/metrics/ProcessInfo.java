package io.matriarch.server.metrics;

import io.matriarch.server.internal.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Describes this process: the server version, the JVM and the operating system. */
@Internal
public final class ProcessInfo {
    /** Compat: the ZooKeeper release whose protocol and file formats this server implements. Tools expect three numbers. */
    private static final String COMPATIBLE_WITH = "3.9.5";

    private static final String BUILD_PROPERTIES = "/io/matriarch/server/client/build.properties";
    private static final String VERSION = readVersion();

    /** Compat: the system properties that {@code envi} reports, in ZooKeeper's order. */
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

    private ProcessInfo() {}

    /** Returns the version, for example {@code 3.9.5-matriarch-0.1.0, built on 2026-01-01 00:00 UTC}. */
    public static String version() {
        return VERSION;
    }

    private static String readVersion() {
        Properties build = new Properties();
        try (InputStream in = ProcessInfo.class.getResourceAsStream(BUILD_PROPERTIES)) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String time = build.getProperty("time", "an unknown day").replaceAll("T(\\d\\d:\\d\\d):\\d\\dZ", " $1 UTC");
        return COMPATIBLE_WITH + "-matriarch-" + build.getProperty("version", "dev") + ", built on " + time;
    }

    /** Returns the JVM and system properties by name, without the server version and the host name. */
    public static Map<String, String> environment() {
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
