package io.matriarch.supervisor.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The process that registered a last will, if it is visible from here; a process in another container is not. A process can close its
 * connection and keep running, for example after an exec.
 *
 * @param pid the process id
 * @param start the start time in kernel clock ticks, which detects a reused process id
 */
record Owner(long pid, String start) {
    /** Zero-based indexes of the fields after the command name in /proc/PID/stat. */
    private static final int STATE = 0;

    private static final int FLAGS = 6;
    private static final int START = 19;
    private static final long PF_EXITING = 4;

    /** Returns whether the process is running and not exiting. */
    boolean isAlive() {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            boolean isEnding = "ZXx".contains(fields[STATE]) || (Long.parseLong(fields[FLAGS]) & PF_EXITING) != 0;
            return fields[START].equals(start) && !isEnding;
        } catch (IOException e) {
            return false;
        }
    }
}
