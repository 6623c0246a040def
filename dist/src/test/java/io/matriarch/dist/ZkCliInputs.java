package io.matriarch.dist;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates valid and invalid command lines and scripts for zkCli from a seed. */
final class ZkCliInputs {
    /** Words in capitals are placeholders. A word that ends with a question mark is optional. */
    private static final List<String> COMMANDS = List.of(
            "create -s? -e? PATH DATA? ACL?",
            "create PATH DATA -c?",
            "create -t NUMBER PATH",
            "set -s? PATH --? DATA DATA?",
            "set -v NUMBER PATH DATA",
            "set PATH DATA NUMBER",
            "set -b PATH /wA=",
            "get -s? -b? -x? PATH?",
            "get PATH true",
            "ls -s? -R? -w? PATH",
            "ls PATH watch",
            "stat -w? PATH",
            "delete PATH NUMBER?",
            "delete -v NUMBER PATH",
            "deleteall PATH",
            "getAcl -s? PATH",
            "setAcl -s? -R? PATH ACL",
            "getAllChildrenNumber PATH",
            "sync /a",
            "setquota -n 1000 /a",
            "listquota /a",
            "delquota -n? /a",
            "addWatch /a",
            "removewatches /a -a?",
            "getEphemerals /b",
            "addauth digest ann:secret",
            "printwatches off?",
            "history",
            "redo NUMBER",
            "help",
            "# DATA",
            "unknown DATA?");

    /** Some of these end the shell or its session, so they come last. */
    private static final List<String> ENDINGS = List.of(
            "",
            "quit\ncreate /late\n",
            "get /missing\nquit\n",
            "unknown",
            "close\nls /\n",
            "connect\ncreate /again\n",
            "set -v x /a b\ncreate /late\n");

    private static final List<String> SPECIAL = List.of(
            "\"",
            "'",
            "\\",
            " ",
            "\t",
            "!!",
            "-5",
            "--json",
            "@conf/zoo.cfg",
            "${user.home}",
            "{\"leader\":3,\"isr\":[3,1,2]}");

    private final Random random;

    ZkCliInputs(long seed) {
        random = new Random(seed);
    }

    /** Returns options and one command. They are ASCII, because the locale of the test JVM limits what it can pass. */
    List<String> commandLine() {
        List<String> words =
                expand(pick(List.of("-r?", "-timeout 20000 -r?", "-waitforconnection", "-ignored? --ignored? --?")));
        words.addAll(command());
        return words;
    }

    String script(int lines) {
        StringBuilder script = new StringBuilder("create /a é日本😀\nget /a\n");
        for (int i = 0; i < lines; i++) {
            for (String word : command()) {
                String quote = pick(List.of("", "", "", "\"", "'"));
                script.append(quote).append(word).append(quote).append(pick(List.of(" ", " ", "  ", "\t")));
            }
            script.setLength(script.length() - 1);
            script.append(pick(List.of("\n", "\n", "\n", "\r\n", "\n\n", "\n ", "\n \n")));
        }
        return script + pick(ENDINGS);
    }

    private List<String> command() {
        // No later command overwrites a sequential znode, so its value reaches the comparison of the trees.
        return expand(random.nextInt(3) == 0 ? "create -s /value- DATA" : pick(COMMANDS));
    }

    private List<String> expand(String template) {
        List<String> words = new ArrayList<>();
        for (String part : template.split(" ", -1)) {
            if (part.endsWith("?") && random.nextBoolean()) {
                continue;
            }
            String word = part.replace("?", "");
            words.add(
                    switch (word) {
                        case "PATH" ->
                            pick(List.of(
                                    "/a", "/a", "/b", "/a/c", "/a/", "relative", "/x" + text().replaceAll("\\s", "")));
                        case "DATA" -> text();
                        case "NUMBER" -> Integer.toString(random.nextInt(1, 4));
                        case "ACL" ->
                            pick(List.of("world:anyone:cdrwa", "world:anyone:rax,ip:127.0.0.1:cdw", "invalid"));
                        default -> word;
                    });
        }
        return words;
    }

    private String text() {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(8); left > 0; left--) {
            text.append(random.nextInt(4) == 0 ? pick(SPECIAL) : Character.toString(random.nextInt(' ', 127)));
        }
        return text.toString();
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
