package io.matriarch.cli.elect;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files of a process in /proc. Each result is empty if the file does not exist (not Linux) or belongs to another user. */
final class ProcFiles {
    private ProcFiles() {}

    static Path path(ProcessHandle process, String file) {
        return Path.of("/proc/" + process.pid() + "/" + file);
    }

    static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(path(process, file), StandardCharsets.ISO_8859_1);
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
