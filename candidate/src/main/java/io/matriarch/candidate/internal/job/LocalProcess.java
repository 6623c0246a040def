package io.matriarch.candidate.internal.job;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** Identifies a process so that another one on the same Linux host can prove that it has exited. */
final class LocalProcess {
    private static final String UNKNOWN = "-";

    private LocalProcess() {}

    /** Returns the ID of this process, without spaces. */
    static String id() {
        try {
            return scope() + Files.readSymbolicLink(Path.of("/proc/self"));
        } catch (IOException | UnsupportedOperationException e) {
            return UNKNOWN;
        }
    }

    /** Returns false unless the exit is certain. */
    static boolean hasExited(String id) {
        try {
            String scope = scope();
            return id.startsWith(scope) && Files.notExists(Path.of("/proc", id.substring(scope.length())));
        } catch (IOException | RuntimeException e) { // not Linux, or an invalid ID
            return false;
        }
    }

    /** Equal for processes that see each other in /proc. That can hide other users, and clones of a virtual machine share a boot ID. */
    private static String scope() throws IOException {
        String facts = Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id"))
                + " " + Files.readAllLines(Path.of("/proc/sys/kernel/hostname"))
                + " " + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                + " " + Files.getOwner(Path.of("/proc/self")).getName();
        return UUID.nameUUIDFromBytes(facts.getBytes(StandardCharsets.UTF_8)) + "/";
    }
}
