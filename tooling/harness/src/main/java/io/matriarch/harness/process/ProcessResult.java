package io.matriarch.harness.process;

import java.util.List;

/** The outcome of a process. {@code errors} is empty unless the command separated standard error from the output. */
public record ProcessResult(String command, int exitCode, String output, String errors) {
    /**
     * Returns this result.
     * @throws IllegalStateException if the exit code is not 0
     */
    public ProcessResult checked() {
        if (exitCode != 0) {
            throw new IllegalStateException(toString());
        }
        return this;
    }

    public List<String> lines() {
        return output.lines().toList();
    }

    @Override
    public String toString() {
        return command + " exited with " + exitCode + ":\n" + output + errors;
    }
}
