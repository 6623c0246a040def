package io.matriarch.supervisor.elect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Passes on the file descriptors above 2 of {@code elect}'s caller, which the launcher lists. The JVM keeps them open, but closes them in
 * each new process. A shell therefore opens them again through /proc.
 */
final class CallerDescriptors {
    private static final int ACCESS_MODE = 3;
    private static final int READ_ONLY = 0;
    private static final int WRITE_ONLY = 1;

    private CallerDescriptors() {}

    /**
     * Returns the shell commands that open the descriptors.
     *
     * @param highest the highest descriptor that the shell can open
     * @param infoOutput receives a line for each descriptor that cannot be passed on
     */
    static String script(int highest, Consumer<String> infoOutput) {
        StringBuilder script = new StringBuilder();
        for (String number :
                System.getProperty("matriarch.caller.descriptors", "").split(",", -1)) {
            if (!number.isEmpty()) {
                int descriptor = Integer.parseInt(number);
                redirection(descriptor)
                        .filter(found -> descriptor <= highest)
                        .ifPresentOrElse(
                                found -> script.append("command exec " + number + found + "; "),
                                () -> infoOutput.accept("COMMAND does not inherit file descriptor " + number + " ("
                                        + ProcFiles.target(ProcessHandle.current(), descriptor)
                                        + "); if it is needed, open it in COMMAND"));
            }
        }
        return script.toString();
    }

    private static Optional<String> redirection(int descriptor) {
        ProcessHandle self = ProcessHandle.current();
        String target = ProcFiles.target(self, descriptor);
        int mode = accessMode(descriptor);
        for (int standard = 0; standard <= 2; standard++) {
            if (target.equals(ProcFiles.target(self, standard)) && mode == accessMode(standard)) {
                return Optional.of(">&" + standard);
            }
        }
        Path path = ProcFiles.path(self, "fd/" + descriptor);
        String info = "fdinfo/" + descriptor;
        // A socket cannot be opened, and opening a named pipe or a device can block. A lock would stay with the old
        // descriptor.
        boolean canReopen = (target.startsWith("pipe:") || target.equals("/dev/null") || Files.isRegularFile(path))
                && ProcFiles.field(self, info, "lock").isEmpty()
                && (mode == WRITE_ONLY
                        || (Files.isReadable(path)
                                && ProcFiles.field(self, info, "pos").equals("0")))
                && (mode == READ_ONLY || Files.isWritable(path));
        String operator = mode == READ_ONLY ? "<" : mode == WRITE_ONLY ? ">>" : "<>";
        return canReopen ? Optional.of(operator + path) : Optional.empty();
    }

    private static int accessMode(int descriptor) {
        String flags = ProcFiles.field(ProcessHandle.current(), "fdinfo/" + descriptor, "flags");
        return Integer.parseInt("0" + flags, 8) & ACCESS_MODE;
    }
}
