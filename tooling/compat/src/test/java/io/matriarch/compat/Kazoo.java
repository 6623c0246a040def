package io.matriarch.compat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Programs with kazoo, the Python client, where a distribution has installed it. */
public final class Kazoo {
    /** A distribution's Python, where its python3-kazoo is. */
    private static final String PYTHON = System.getProperty("compat.python", "/usr/bin/python3");

    private Kazoo() {}

    static String python() {
        return PYTHON;
    }

    /** Whether there is a kazoo to test with, and all of these modules. */
    public static boolean isInstalled(String... modules) {
        List<String> all = new ArrayList<>(List.of(modules));
        all.add("kazoo");
        try {
            Process asked = new ProcessBuilder(PYTHON, "-c", "import " + String.join(", ", all))
                    .redirectErrorStream(true)
                    .start();
            return asked.waitFor(20, TimeUnit.SECONDS) && asked.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Starts a script of the test resources; what it complains of comes with what it tells. */
    public static Process start(String script, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(PYTHON, Path.of("src", "test", "resources", script).toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }
}
