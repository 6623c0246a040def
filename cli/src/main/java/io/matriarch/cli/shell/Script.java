package io.matriarch.cli.shell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Runs commands from a pipe, one per line. Skips empty lines and lines that start with #. */
final class Script {
    private final Shell shell;
    private final boolean isKeepingGoing;

    /** Creates a runner that continues after a failure if {@code isKeepingGoing} is set. */
    Script(Shell shell, boolean isKeepingGoing) {
        this.shell = shell;
        this.isKeepingGoing = isKeepingGoing;
    }

    /** Decodes a script as its byte order mark says, or as UTF-8. {@link LineTokenizer} rejects a line with invalid bytes. */
    @SuppressWarnings("deprecation") // A program that has swapped the jar can have a Commons IO without the builder.
    static BufferedReader reader(InputStream input) throws IOException {
        BOMInputStream in =
                new BOMInputStream(input, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
        return new BufferedReader(new InputStreamReader(
                in, in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8));
    }

    /** Executes the lines and returns the status of the first failure, or OK. */
    int run(BufferedReader input) throws IOException {
        ScriptLines lines = new ScriptLines(input);
        int status = Shell.OK;
        int number = 0;
        for (String line = lines.next(); line != null; line = lines.next()) {
            number++;
            int outcome = execute(line, "line " + number + ": ");
            status = status == Shell.OK ? outcome : status;
            if (shell.isOver() || (outcome != Shell.OK && !isKeepingGoing)) {
                return status;
            }
        }
        return status;
    }

    private int execute(String line, String where) {
        int column = line.indexOf('\r') + 1;
        if (column > 0) {
            // It may be data or the end of a line, also in a comment.
            return shell.failed(
                    ShellException.usage("carriage return at column " + column
                            + "; end every line with LF or CRLF, and pass such data as base64 with set -b"),
                    where);
        }
        String command = line.stripLeading();
        return command.isEmpty() || command.startsWith("#") ? Shell.OK : shell.execute(line, where);
    }
}
