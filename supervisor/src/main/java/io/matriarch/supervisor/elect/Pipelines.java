package io.matriarch.supervisor.elect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The pipes between the standard streams of a command's processes. Empty without /proc. */
final class Pipelines {
    private static final int SIGTERM = 15;

    private final Map<String, List<ProcessHandle>> writersByPipe = new HashMap<>();

    Pipelines(List<ProcessHandle> processes) {
        for (ProcessHandle process : processes) {
            for (String output : List.of(ProcFiles.target(process, 1), ProcFiles.target(process, 2))) {
                if (output.startsWith("pipe:")) {
                    writersByPipe
                            .computeIfAbsent(output, pipe -> new ArrayList<>())
                            .add(process);
                }
            }
        }
    }

    /**
     * Returns the earlier stages that {@code reader} must outlive. Omits those that would not exit first: a process that ignores SIGTERM,
     * and one that also reads from {@code reader}.
     */
    List<ProcessHandle> writersToOutlive(ProcessHandle reader) {
        return stagesUpTo(reader).stream()
                .filter(stage ->
                        !ProcFiles.ignores(stage, SIGTERM) && !stagesUpTo(stage).contains(reader))
                .toList();
    }

    /** An ancestor is not a stage, because it waits for {@code last}. Neither is a descendant, because {@code last} stops it. */
    private List<ProcessHandle> stagesUpTo(ProcessHandle last) {
        List<ProcessHandle> stages = new ArrayList<>(List.of(last));
        for (int i = 0; i < stages.size(); i++) {
            for (ProcessHandle writer : writersByPipe.getOrDefault(ProcFiles.target(stages.get(i), 0), List.of())) {
                if (!stages.contains(writer) && !descendsFrom(writer, last) && !descendsFrom(last, writer)) {
                    stages.add(writer);
                }
            }
        }
        return stages;
    }

    private static boolean descendsFrom(ProcessHandle process, ProcessHandle ancestor) {
        return process.parent()
                .filter(parent -> parent.equals(ancestor) || descendsFrom(parent, ancestor))
                .isPresent();
    }
}
