package io.matriarch.supervisor.elect;

import io.matriarch.wire.text.Escapes;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out, without running a program, why this host cannot start it. Reports only what is certain. */
final class ProgramCheck {
    /** The kernel reads no more of a script's first line. */
    private static final int HEAD_BYTES = 256;

    /** An interpreter and its argument. The carriage return of a Windows line ending belongs to them. */
    private static final Pattern INTERPRETER = Pattern.compile("#![ \t]*([!-~\r]+)(?:[ \t]+([^\n]*?))?[ \t]*\n");

    private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w.+-]*\r?");

    private ProgramCheck() {}

    /** Returns the problem and its fix, or nothing if the program can probably be started. */
    static Optional<String> obstacle(String program) {
        Optional<File> file = find(program);
        if (file.isEmpty()) {
            return Optional.of("cannot start " + Escapes.printable(program) + ": "
                    + (program.contains("/")
                            ? "it is not an executable file"
                            : "no executable file in PATH has this name")
                    + ". Install it on this host, or correct COMMAND.");
        }
        return missingInterpreter(file.get())
                .map(name -> "cannot start " + Escapes.printable(program) + ": its interpreter '"
                        + Escapes.printable(name) + "' is missing. Install it on this host, or correct the #! line.");
    }

    /** Returns the executable file with this path, or with this name in {@code PATH}. */
    static Optional<File> find(String program) {
        Stream<File> candidates = program.contains("/")
                ? Stream.of(new File(program))
                : Stream.of(System.getenv()
                                .getOrDefault("PATH", "/bin:/usr/bin")
                                .split(":", -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, program));
        return candidates.filter(ProgramCheck::isExecutable).findFirst();
    }

    private static Optional<String> missingInterpreter(File script) {
        Matcher line = INTERPRETER.matcher(head(script));
        if (!line.lookingAt()) {
            return Optional.empty();
        }
        String interpreter = line.group(1);
        if (!isExecutable(new File(interpreter))) {
            return Optional.of(interpreter);
        }
        return Optional.ofNullable(line.group(2))
                .filter(name -> interpreter.endsWith("/env")
                        && PLAIN_NAME.matcher(name).matches()
                        && find(name).isEmpty());
    }

    private static String head(File file) {
        try (InputStream in = new FileInputStream(file)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // a binary need not be readable
        }
    }

    private static boolean isExecutable(File file) {
        return file.isFile() && file.canExecute();
    }
}
