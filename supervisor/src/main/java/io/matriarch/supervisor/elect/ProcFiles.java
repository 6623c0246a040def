package io.matriarch.supervisor.elect;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads the files of a process in /proc. Each result is empty if the file does not exist (not Linux) or belongs to another user. */
final class ProcFiles {
    private static final int START_TIME_FIELD = 22;

    private ProcFiles() {}

    static Path path(ProcessHandle process, String file) {
        return Path.of("/proc/" + process.pid() + "/" + file);
    }

    static String read(ProcessHandle process, String file) {
        // In a new JVM, a stream costs a fraction of what Files.readString does.
        try (InputStream in = new FileInputStream("/proc/" + process.pid() + "/" + file)) {
            return new String(in.readNBytes(Integer.MAX_VALUE), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns the value in the line {@code NAME: VALUE}. */
    static String field(ProcessHandle process, String file, String name) {
        return read(process, file)
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the start time in clock ticks since boot. Unlike that of ProcessHandle, it needs only one file. */
    static OptionalLong startTicks(ProcessHandle process) {
        String stat = read(process, "stat");
        // The name may contain any character.
        int start = stat.lastIndexOf(')');
        for (int field = 2; field < START_TIME_FIELD && start >= 0; field++) {
            start = stat.indexOf(' ', start + 1);
        }
        int end = stat.indexOf(' ', start + 1);
        return start < 0 || end < 0 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(stat, start + 1, end, 10));
    }

    static boolean ignores(ProcessHandle process, int signalNumber) {
        return new BigInteger("0" + field(process, "status", "SigIgn"), 16).testBit(signalNumber - 1);
    }

    /** Returns the target of a file descriptor: a path, or a name such as {@code pipe:[42]}. */
    static String target(ProcessHandle process, int descriptor) {
        try {
            return Files.readSymbolicLink(path(process, "fd/" + descriptor)).toString();
        } catch (IOException e) {
            return "";
        }
    }
}
