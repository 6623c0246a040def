package io.matriarch.cli.elect;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides which processes of a command are signaled during one stop. A process is left to its parent, unless the parent cannot stop it:
 * the parent has exited, or is a blocked {@link WrapperShell}. No process is signaled twice.
 */
final class StopSignals {
    /** The values of {@code --kill-mode}. */
    enum Mode {
        /** The main process gets the stop signal, and so does the foreground command of a wrapper script. */
        AUTO,
        /** Only the main process gets the stop signal. */
        MAIN,
        /** All processes get the stop signal at once. */
        ALL
    }

    /** The stop signal, without the SIG prefix, and its recipients. */
    record Policy(String signal, Mode mode) {}

    private final ProcessHandle main;
    private final ProcessTree family;
    private final Policy policy;
    private final BiConsumer<String, ProcessHandle> sender;
    private final Set<ProcessHandle> signaled = new HashSet<>();
    private final List<Wrapper> wrappers = new ArrayList<>();

    private boolean areAllSignaled;

    private record Wrapper(WrapperShell shell, String signal) {}

    StopSignals(ProcessHandle main, ProcessTree family, Policy policy, BiConsumer<String, ProcessHandle> sender) {
        this.main = main;
        this.family = family;
        this.policy = policy;
        this.sender = sender;
    }

    /** Sends the stop signal. */
    void start() {
        List<ProcessHandle> first = policy.mode() == Mode.ALL ? family.living() : List.of(main);
        first.forEach(process -> send(policy.signal(), process));
    }

    /** Signals the processes that their parents cannot stop. Call it repeatedly. */
    void advance() {
        for (Wrapper wrapper : List.copyOf(wrappers)) {
            wrapper.shell().blockingCommands().forEach(process -> send(wrapper.signal(), process));
        }
        if (!main.isAlive()) {
            List<ProcessHandle> living = family.living();
            living.stream()
                    .filter(process -> process.parent().filter(living::contains).isEmpty())
                    .toList()
                    .forEach(orphan -> send("TERM", orphan));
        }
    }

    /** Sends SIGTERM to all other processes, because SIGKILL is near. Acts only once, to spare the commands that they run to clean up. */
    void signalAll() {
        if (!areAllSignaled) {
            areAllSignaled = true;
            family.living().stream().filter(signaled::add).forEach(process -> sender.accept("TERM", process));
        }
    }

    private void send(String signal, ProcessHandle process) {
        if (process.isAlive() && signaled.add(process)) {
            if (policy.mode() == Mode.AUTO) {
                WrapperShell.reachedThrough(process).forEach(shell -> wrappers.add(new Wrapper(shell, signal)));
            }
            sender.accept(signal, process);
        }
    }
}
