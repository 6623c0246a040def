package io.matriarch.cli.shell;

import java.io.BufferedReader;
import java.io.IOException;

/** Runs commands from a pipe, one per line. Skips empty lines and lines that start with #. */
final class Script {
    private final Shell shell;
    private final boolean isKeepingGoing;

    /** Creates a runner that continues after a failure if {@code isKeepingGoing} is set. */
    Script(Shell shell, boolean isKeepingGoing) {
        this.shell = shell;
        this.isKeepingGoing = isKeepingGoing;
    }

    /** Executes the lines and returns the status of the first failure, or OK. */
    int run(BufferedReader lines) throws IOException {
        int status = Shell.OK;
        int number = 0;
        String line = lines.readLine();
        while (line != null) {
            number++;
            String command = line.stripLeading();
            if (!command.isEmpty() && !command.startsWith("#")) {
                int outcome = shell.execute(line, "line " + number + ": ");
                status = status == Shell.OK ? outcome : status;
                if (shell.isOver() || (outcome != Shell.OK && !isKeepingGoing)) {
                    return status;
                }
            }
            line = lines.readLine();
        }
        return status;
    }
}
