package io.matriarch.compat;

import io.matriarch.harness.process.ProcessCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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
        return ProcessCommand.of(PYTHON, "-c", "import " + String.join(", ", all))
                .succeeds();
    }

    /** Returns the command for a script in the test resources. */
    public static ProcessCommand script(String script, String... arguments) {
        return ProcessCommand.of(
                        PYTHON, Path.of("src", "test", "resources", script).toString())
                .arguments(arguments);
    }
}
