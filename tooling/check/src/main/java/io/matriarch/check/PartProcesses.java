package io.matriarch.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks and stops the processes of one part, on Linux. Test servers outlive their parents, start sessions and clear their environment.
 * A process therefore belongs to the part if it has the part's session, its marker variable, or an ancestor with either.
 */
final class PartProcesses {
    private static final long POLL_MILLIS = 50;
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final int STATE_FIELD = 0;
    private static final int SESSION_FIELD = 3;

    private final String marker;
    private final Set<ProcessHandle> known = new HashSet<>();
    private long session = -1;

    /** The marker depends only on the directory, whose lock the caller holds. It thus also finds what a killed runner has left. */
    PartProcesses(Path stateDirectory) throws IOException {
        UUID id = UUID.nameUUIDFromBytes(stateDirectory.toRealPath().toString().getBytes(UTF_8));
        marker = "RELEASE_CHECK_" + id.toString().replace('-', '_');
    }

    Process start(ProcessBuilder builder) throws IOException {
        builder.environment().put(marker, "1");
        builder.command().add(0, "setsid");
        Process process = builder.start();
        session = process.pid();
        return process;
    }

    /** Sends SIGTERM, so that scripts can remove their mounts and containers, and SIGKILL after the grace period. */
    void stop(Duration grace) throws IOException, InterruptedException {
        running().forEach(ProcessHandle::destroy);
        long startNanos = System.nanoTime();
        while (!running().isEmpty()) {
            long overdueNanos = System.nanoTime() - startNanos - grace.toNanos();
            if (overdueNanos > KILL_TIMEOUT.toNanos()) {
                throw new IOException("Cannot kill the processes " + known + ". Stop them before the next run.");
            }
            if (overdueNanos >= 0) {
                known.forEach(ProcessHandle::destroyForcibly);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private Set<ProcessHandle> running() {
        ProcessHandle.allProcesses()
                .filter(process -> stat(process, SESSION_FIELD).equals(Long.toString(session))
                        || read(process, "environ").contains(marker + "="))
                .forEach(known::add);
        known.removeIf(process -> !process.isAlive());
        known.addAll(known.stream().flatMap(ProcessHandle::descendants).toList());
        // In a container without an init process, nothing reaps orphans.
        known.removeIf(process -> stat(process, STATE_FIELD).equals("Z"));
        return known;
    }

    /** Fields are counted from the end of the command name, which can contain spaces. */
    private static String stat(ProcessHandle process, int field) {
        String line = read(process, "stat");
        return line.isEmpty() ? "" : line.substring(line.lastIndexOf(')') + 2).split(" ")[field];
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file), ISO_8859_1);
        } catch (IOException exitedOrForeign) {
            return "";
        }
    }
}
