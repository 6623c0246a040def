package io.matriarch.server.metrics;

import io.matriarch.server.internal.BuildInfo;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Describes this process: the server version, the JVM and the operating system. */
public final class ProcessInfo {
    /** Compat: the ZooKeeper release whose protocol and file formats this server implements. Tools expect three numbers. */
    private static final String COMPATIBLE_WITH = "3.9.7";

    private static final String VERSION = versionOf(BuildInfo.CURRENT);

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

    /** Monitors parse the date, so a build without a commit must have one too. */
    private static final String NO_DATE = "1970-01-01 00:00 UTC";

    private ProcessInfo() {}

    /** Returns the version, for example {@code 3.9.7-matriarch-0.2.0-COMMIT, built on 2027-01-05 14:30 UTC}. */
    public static String version() {
        return VERSION;
    }

    /**
     * Compat: ZooKeeper's format is {@code RELEASE-COMMIT, built on DATE}. Monitors expect only letters, digits, dots and hyphens before the
     * only comma. Metricbeat panics without "built on", but skips a date that it cannot parse.
     */
    static String versionOf(BuildInfo build) {
        return COMPATIBLE_WITH + "-matriarch-" + build.version() + "-"
                + Objects.toString(build.commit(), BuildInfo.UNKNOWN) + (build.isModified() ? "-modified" : "")
                + ", built on " + (build.commitDate() == null ? NO_DATE : build.dateText());
    }

    /** Returns the JVM and system properties by name, without the server version and the host name. */
    public static Map<String, String> environment() {
        Map<String, String> fields = new LinkedHashMap<>();
        PROPERTIES.forEach(key -> fields.put(key, System.getProperty(key, "<NA>")));
        Runtime runtime = Runtime.getRuntime();
        // Compat: ZooKeeper 3.10 renamed these fields.
        for (String prefix : List.of("os.memory.", "jvm.memory.")) {
            fields.put(prefix + "free", megabytes(runtime.freeMemory()));
            fields.put(prefix + "max", megabytes(runtime.maxMemory()));
            fields.put(prefix + "total", megabytes(runtime.totalMemory()));
        }
        return fields;
    }

    private static String megabytes(long bytes) {
        return (bytes >> 20) + "MB";
    }
}
