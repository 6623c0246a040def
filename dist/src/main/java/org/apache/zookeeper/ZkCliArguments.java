package org.apache.zookeeper;

import io.matriarch.cli.shell.ZkCliExtensions;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The command line of zkCli.sh.
 *
 * @param words the arguments without {@code --context}
 * @param context the value of {@code --context}
 * @param servers the connect string, if the arguments have one
 * @param hasMatriarchOption whether {@code words} has an option that only {@code matriarch shell} knows
 */
record ZkCliArguments(
        List<String> words,
        @Nullable String context,
        @Nullable String servers,
        boolean hasMatriarchOption) {
    /** Deviation: zkCli ignores options that it does not know, so {@code --servers=HOST} would connect to localhost. */
    static ZkCliArguments parse(String[] arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        String context = null;
        String servers = null;
        int next = 0;
        while (next < words.size() && words.get(next).startsWith("-")) {
            String option = words.get(next);
            boolean hasNext = next + 1 < words.size();
            if (option.startsWith("--context=")) {
                context = words.remove(next).substring("--context=".length());
            } else if (option.equals("--context") && hasNext) {
                context = words.remove(next + 1);
                words.remove(next);
            } else if (option.matches("-server|-timeout|-client-configuration")) {
                servers = option.equals("-server") && hasNext ? words.get(next + 1) : servers;
                next += 2;
            } else if (option.matches("-r|-waitforconnection") || !ZkCliExtensions.isShellOption(option)) {
                next++;
            } else {
                return new ZkCliArguments(
                        words, lastValue(words, "--co\\w*", context), lastValue(words, "-server|--s\\w*", null), true);
            }
        }
        return new ZkCliArguments(words, context, servers, false);
    }

    /** Finds an option of {@code matriarch shell}, which may be abbreviated or have an attached value. */
    private static @Nullable String lastValue(List<String> words, String namePattern, @Nullable String fallback) {
        String value = fallback;
        for (int i = 0; i < words.size(); i++) {
            String[] parts = words.get(i).split("=", 2);
            if (parts[0].matches(namePattern)
                    && ZkCliExtensions.isShellOption(parts[0])
                    && (parts.length == 2 || i + 1 < words.size())) {
                value = parts.length == 2 ? parts[1] : words.get(i + 1);
            }
        }
        return value;
    }
}
