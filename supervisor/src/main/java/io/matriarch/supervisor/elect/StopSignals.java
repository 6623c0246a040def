package io.matriarch.supervisor.elect;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Decides which processes of a command are signaled during one stop. A process is left to its parent, unless the parent cannot stop it:
 * the parent has exited, or is a blocked {@link WrapperShell}. No process is signaled twice.
 *
 * <p>The reader of a pipe, such as tee, outlives its writers. Otherwise a service would get SIGPIPE while it drains.
 */
final class StopSignals {
    private final ProcessHandle main;
    private final ProcessTree family;
    private final StopPolicy policy;
    private final BiConsumer<String, ProcessHandle> sender;
    private final Set<ProcessHandle> signaled = new HashSet<>();
    private final List<Wrapper> wrappers = new ArrayList<>();

    /** The readers that had a writer in the last step. Each gets one more step to read the rest of its input. */
    private final Set<ProcessHandle> spared = new HashSet<>();

    private boolean areAllSignaled;

    private record Wrapper(WrapperShell shell, String signal) {}

    StopSignals(ProcessHandle main, ProcessTree family, StopPolicy policy, BiConsumer<String, ProcessHandle> sender) {
        this.main = main;
        this.family = family;
        this.policy = policy;
        this.sender = sender;
    }

    /** Sends the stop signal. */
    void start() {
        List<ProcessHandle> first = policy.mode() == StopPolicy.Mode.ALL ? family.living() : List.of(main);
        first.forEach(process -> send(policy.signal(), process));
    }

    /** Signals the processes that their parents cannot stop. Call it repeatedly. */
    void advance() {
        Map<ProcessHandle, String> due = new LinkedHashMap<>();
        for (Wrapper wrapper : wrappers) {
            wrapper.shell().blockingCommands().forEach(process -> due.put(process, wrapper.signal()));
        }
        if (main.isAlive() && signaled.containsAll(due.keySet())) {
            return;
        }
        List<ProcessHandle> living = family.living();
        Pipelines pipelines = new Pipelines(living);
        // While the main process runs, an orphan is stopped only if a reader waits for it.
        List<ProcessHandle> unwanted = main.isAlive()
                ? due.keySet().stream()
                        .flatMap(reader -> pipelines.writersToOutlive(reader).stream())
                        .toList()
                : living;
        unwanted.stream()
                .filter(process -> process.parent().filter(living::contains).isEmpty())
                .forEach(orphan -> due.putIfAbsent(orphan, "TERM"));
        due.forEach((process, signal) -> {
            if (!pipelines.writersToOutlive(process).isEmpty()) {
                spared.add(process);
            } else if (!spared.remove(process)) {
                send(signal, process);
            }
        });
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
            if (policy.mode() == StopPolicy.Mode.AUTO) {
                WrapperShell.reachedThrough(process).forEach(shell -> wrappers.add(new Wrapper(shell, signal)));
            }
            sender.accept(signal, process);
        }
    }
}
