package io.matriarch.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Follows a growing log to its first failure. Most suites continue after one, and an interrupted suite has no exit code. */
final class FailureScanner {
    /** Only Maven's own lines count, because a passing test can print the failure that it has planted. */
    private static final Pattern JUNIT_FAILURE = Pattern.compile("<<< (FAILURE|ERROR)!");

    private static final Pattern FAILURE = Pattern.compile(String.join(
            "|",
            "\\bFAILED(:|  )", // scripts and the overload generator
            "^ *VIOLATION ", // soak recipes
            "^seed \\d+ (violates|differs)", // the simulator and compare.sh
            "(^|\\.\\.\\. )(FAIL|ERROR)$")); // Python's unittest

    private final Path log;
    private final Pattern pattern;
    private long position;
    private Optional<String> first = Optional.empty();

    FailureScanner(Part part, Path log) {
        this.pattern = part.usesJUnit() ? JUNIT_FAILURE : FAILURE;
        this.log = log;
    }

    /** Reads the new complete lines, and returns whether they contain the first failure. */
    boolean scan() throws IOException {
        if (first.isPresent()) {
            return false;
        }
        try (InputStream input = Files.newInputStream(log)) {
            input.skipNBytes(position);
            String text = new String(input.readAllBytes(), ISO_8859_1);
            int end = text.lastIndexOf('\n') + 1;
            position += end;
            first = text.substring(0, end).lines().filter(pattern.asPredicate()).findFirst();
        }
        return first.isPresent();
    }

    /** Returns the verdict for a part that is interrupted now. */
    Verdict verdict() {
        return first.map(line -> new Verdict(Status.FAILED, "interrupted after: " + line.strip()))
                .orElse(Verdict.INTERRUPTED);
    }
}
