package io.matriarch.supervisor.elect;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/** The time since boot, which is the one monotonic clock that both a JVM and a shell can read. Linux only. */
final class Uptime {
    static final String FILE = "/proc/uptime";

    private static final int MAX_BYTES = 64;

    private Uptime() {}

    /** Returns the time, or nothing if this system does not provide it. */
    static OptionalLong centiseconds() {
        try (InputStream in = new FileInputStream(FILE)) {
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            return OptionalLong.of(Long.parseLong(text.split(" ", -1)[0].replace(".", "")));
        } catch (IOException | NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
