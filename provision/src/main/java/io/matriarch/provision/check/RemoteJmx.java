package io.matriarch.provision.check;

import io.matriarch.keys.internal.FileLimit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Predicts whether zkServer.sh refuses to start because JMXPORT is set without JMXAUTH. It reads the scripts, but does not run them. */
final class RemoteJmx {
    private static final List<String> SCRIPTS = List.of("zookeeper-env.sh", "java.env");
    private static final Pattern ASSIGNMENT = Pattern.compile("\\b(JMX[A-Z]+)=[\"']?([^\\s\"';]*)");
    private static final String OPTION = "-Dcom.sun.management.jmxremote.authenticate=";

    private RemoteJmx() {}

    /** Returns the error and its fix, or null if there is none. A port that a script computes is not reported. */
    static @Nullable String problem(Path zooCfg, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        boolean hasOption = variables.getOrDefault("SERVER_JVMFLAGS", "").contains(OPTION)
                || variables.getOrDefault("JVMFLAGS", "").contains(OPTION);
        for (String name : SCRIPTS) {
            String script = read(zooCfg.resolveSibling(name));
            hasOption |= script.contains(OPTION);
            Matcher assignment = ASSIGNMENT.matcher(script);
            while (assignment.find()) {
                variables.put(assignment.group(1), assignment.group(2));
            }
        }
        String port = variables.getOrDefault("JMXPORT", "").strip();
        boolean isOpen = port.matches("\\d+")
                && variables.getOrDefault("JMXDISABLE", "").matches("(false)?")
                && variables.getOrDefault("JMXAUTH", "").isEmpty()
                && !hasOption;
        return isOpen
                ? "zkServer.sh refuses JMXPORT=" + port + " without JMXAUTH; set JMXAUTH=true to require a login, or"
                        + " JMXAUTH=false if a firewall protects the port"
                : null;
    }

    /** Returns the script without its comments. */
    private static String read(Path script) {
        try {
            return Files.isRegularFile(script)
                    ? new String(FileLimit.SETTINGS.read(script), StandardCharsets.ISO_8859_1)
                            .replaceAll("(?m)(^|\\s)#.*", "")
                    : "";
        } catch (IOException unreadable) {
            return ""; // the configuration check warns about the file
        }
    }
}
