package io.matriarch.cli.disk;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The output and the exit code of a command. */
record Outcome(int exit, List<String> out, String err) {
    static Outcome run(Callable<Integer> command, Object... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = new CommandLine(command)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.of(args).map(Object::toString).toArray(String[]::new));
        return new Outcome(exit, out.toString().lines().toList(), err.toString());
    }

    /** Returns the lines that report a problem. */
    List<String> wrong() {
        return out.stream().filter(line -> line.startsWith("WRONG:")).toList();
    }
}
