package io.matriarch.server.link;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The file descriptor usage of this process. On Linux it is read from {@code /proc}. Elsewhere it comes from the JVM's management beans,
 * which take 25 ms to initialize.
 *
 * @param most the limit, as {@code ulimit -n} shows it
 * @param open the number of open descriptors
 */
public record OpenFiles(LongSupplier most, LongSupplier open) {
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final File DESCRIPTORS = new File("/proc/self/fd");
    private static final String LIMIT = "Max open files";

    /** Returns the usage of this process, or null if the operating system does not report it. */
    public static @Nullable OpenFiles ofThisProcess() {
        if (limit() > 0) {
            return new OpenFiles(OpenFiles::limit, OpenFiles::count);
        }
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? new OpenFiles(unix::getMaxFileDescriptorCount, unix::getOpenFileDescriptorCount)
                : null;
    }

    /** Returns the limit from {@code /proc}, or 0 if it is unavailable. */
    private static long limit() {
        try {
            for (String line : Files.readAllLines(LIMITS)) {
                if (line.startsWith(LIMIT)) {
                    // The soft limit is followed by the hard limit.
                    String text = line.substring(LIMIT.length()).strip().split(" ", 2)[0];
                    return text.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(text);
                }
            }
        } catch (IOException | NumberFormatException e) {
            // This is not Linux, or /proc is not accessible.
        }
        return 0;
    }

    /** Excludes the descriptor that the listing itself uses. */
    private static long count() {
        String[] descriptors = DESCRIPTORS.list();
        return descriptors == null ? 0 : descriptors.length - 1;
    }
}
