package io.matriarch.supervisor.elect;

import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A shell, as it was just before a stop signal. A shell runs a trap only after its foreground command has exited, so it cannot stop that
 * command. This class finds such a command. If the system does not show enough, every child counts as one, because an extra signal does
 * less harm than a missing one.
 */
final class WrapperShell {
    private static final Set<String> SHELLS =
            Set.of("sh", "ash", "bash", "busybox", "dash", "ksh", "ksh93", "mksh", "zsh");

    /** Programs that only pass a signal on to their child, which may be a shell. */
    private static final Set<String> FORWARDERS =
            Set.of("catatonit", "docker-init", "runuser", "su", "sudo", "tini", "tini-static");

    /** The time in which a shell that can run its trap has started to do so. */
    private static final long REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

    private static final String RUNNING = "running";
    private static final int SIGINT = 2;
    private static final int SIGQUIT = 3;

    private final ProcessHandle shell;
    private final List<ProcessHandle> children;
    private final String position;
    private final long sinceNanos;

    private WrapperShell(ProcessHandle shell) {
        this.shell = shell;
        this.children = shell.children().toList();
        this.position = position(shell);
        this.sinceNanos = System.nanoTime();
    }

    /** Returns the shells that a signal to {@code process} will reach. */
    static Stream<WrapperShell> reachedThrough(ProcessHandle process) {
        // Linux appends a note to the path of a program that an upgrade has replaced.
        String program = process.info().command().orElse("").replaceAll(".*/| \\(deleted\\)$", "");
        if (FORWARDERS.contains(program)) {
            return process.children().flatMap(WrapperShell::reachedThrough);
        }
        return SHELLS.contains(program) ? Stream.of(new WrapperShell(process)) : Stream.empty();
    }

    /** Returns the commands that keep the shell from reacting to the signal. There are none once it has moved on in its script. */
    List<ProcessHandle> blockingCommands() {
        if (System.nanoTime() - sinceNanos < REACTION_NANOS
                || !(position.equals(RUNNING) || position.equals(position(shell)))) {
            return List.of();
        }
        List<ProcessHandle> current = shell.children().toList();
        if (!children.containsAll(current)) {
            return List.of();
        }
        return current.stream().filter(child -> !isInBackground(child)).toList();
    }

    /** Returns the system call in which a process waits and its stack pointer, or {@link #RUNNING}. Empty if that is unknown. */
    private static String position(ProcessHandle process) {
        String[] words = ProcFiles.read(process, "syscall").strip().split(" ", -1);
        return words.length < 3 ? words[0] : words[0] + " " + words[words.length - 2];
    }

    /** A script starts a background command without input, and with SIGINT and SIGQUIT ignored. */
    private boolean isInBackground(ProcessHandle child) {
        return ProcFiles.target(child, 0).equals("/dev/null") && ignoresInterrupts(child) && !ignoresInterrupts(shell);
    }

    private static boolean ignoresInterrupts(ProcessHandle process) {
        return ProcFiles.ignores(process, SIGINT) && ProcFiles.ignores(process, SIGQUIT);
    }
}
