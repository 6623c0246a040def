package io.matriarch.cli.option;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import picocli.CommandLine.ExitCode;

/** Detects arguments in which the JVM has replaced bytes that are invalid in the locale's character set. */
public final class ArgumentEncoding {
    /** The character that the JVM substitutes for invalid bytes. */
    public static final char REPLACEMENT = 0xfffd;

    private ArgumentEncoding() {}

    /** Exits with a usage error if an argument of a main method has lost bytes. The message omits the value, which may be a secret. */
    public static void exitIfDamaged(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].indexOf(REPLACEMENT) >= 0 && !isAsTyped(arguments[i])) {
                System.err.println("matriarch: argument " + (i + 1) + " is not valid " + charset() + ". "
                        + (charset().equals(UTF_8)
                                ? "Convert it to UTF-8, or set LC_ALL to an installed locale with its encoding."
                                : "Set LC_ALL to an installed UTF-8 locale, such as C.UTF-8."));
                System.exit(ExitCode.USAGE);
            }
        }
    }

    /** Returns whether the caller passed the replacement character itself. Only Linux shows the original bytes. */
    private static boolean isAsTyped(String argument) {
        Charset charset = charset();
        try {
            for (String word :
                    Files.readString(Path.of("/proc/self/cmdline"), ISO_8859_1).split("\0", -1)) {
                byte[] typed = word.getBytes(ISO_8859_1);
                if (new String(typed, charset).equals(argument) && !Arrays.equals(typed, argument.getBytes(charset))) {
                    return false;
                }
            }
            return charset.newEncoder().canEncode(argument);
        } catch (IOException e) {
            return false;
        }
    }

    private static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    }
}
