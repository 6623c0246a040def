package io.matriarch.cli.option;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.ExitCode;

/** Detects arguments in which the JVM has replaced bytes that are invalid in the locale's character set. */
public final class ArgumentEncoding {
    /** The character that the JVM substitutes for invalid bytes. */
    public static final char REPLACEMENT = 0xfffd;

    private ArgumentEncoding() {}

    /** Exits with a usage error if an argument of a main method has lost bytes. The message omits the value, which may be a secret. */
    public static void exitIfDamaged(String[] arguments) {
        List<String> all = List.of(arguments);
        // elect passes the bytes of its command on.
        int passedFrom = all.indexOf("elect") == 0 && all.contains("--") ? all.indexOf("--") : all.size();
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].indexOf(REPLACEMENT) >= 0 && !isUsable(all.subList(i, all.size()), i > passedFrom)) {
                System.err.println("matriarch: argument " + (i + 1) + " is not valid " + charset() + ". "
                        + (charset().equals(UTF_8)
                                ? "Convert it to UTF-8, or set LC_ALL to an installed locale with its encoding."
                                : "Set LC_ALL to an installed UTF-8 locale, such as C.UTF-8."));
                System.exit(ExitCode.USAGE);
            }
        }
    }

    /** Returns whether the first of the last arguments is passed on as bytes, or contains the replacement character as typed. */
    private static boolean isUsable(List<String> lastArguments, boolean isPassedOn) {
        List<byte[]> typed = typedBytes(lastArguments);
        return !typed.isEmpty()
                && (isPassedOn
                        || Arrays.equals(typed.get(0), lastArguments.get(0).getBytes(charset())));
    }

    /** Returns the original bytes of the last arguments of this process. The list is empty if they are unknown: only Linux shows them. */
    public static List<byte[]> typedBytes(List<String> lastArguments) {
        try {
            // Each word ends with a zero byte.
            List<String> words = List.of(
                    Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", -1));
            int end = words.size() - 1;
            List<byte[]> typed = words.subList(Math.max(0, end - lastArguments.size()), end).stream()
                    .map(word -> word.getBytes(ISO_8859_1))
                    .toList();
            return typed.stream()
                            .map(word -> new String(word, charset()))
                            .toList()
                            .equals(lastArguments)
                    ? typed
                    : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    public static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }
}
