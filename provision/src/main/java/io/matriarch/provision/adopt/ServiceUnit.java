package io.matriarch.provision.adopt;

import io.matriarch.wire.text.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a systemd unit and its drop-in files that decide how the server is started. */
final class ServiceUnit {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");
    private static final Pattern SCRIPT = Pattern.compile("(?<![^\\s'\"])([-@+!:]*)[^\\s'\"]*/zkServer\\.sh");

    /** systemd applies drop-in files in the order of their names, and this one must come last. */
    private static final String OWN_DROP_IN = "zz-matriarch.conf";

    /** The file that makes the unit start Matriarch. It is not among the settings, which describe ZooKeeper's start. */
    final Path dropIn;

    private final Path root;
    private final List<Path> unitFiles = new ArrayList<>();
    private final Map<String, List<String>> settings = new TreeMap<>();

    ServiceUnit(Path root, Path unit) {
        this.root = root;
        String dropIns = unit.getFileName() + ".d";
        this.dropIn = root.resolve("etc/systemd/system").resolve(dropIns).resolve(OWN_DROP_IN);
        Map<String, Path> byName = new TreeMap<>();
        Stream.of(
                        unit.resolveSibling(dropIns),
                        root.resolve("etc/systemd/system").resolve(dropIns))
                .flatMap(directory -> TextFile.entries(directory).stream())
                .filter(file -> file.toString().endsWith(".conf") && !file.equals(dropIn))
                .forEach(file -> byName.put(String.valueOf(file.getFileName()), file));
        unitFiles.add(unit);
        unitFiles.addAll(byName.values());
        unitFiles.stream().flatMap(ServiceUnit::assignments).forEach(pair -> {
            if (pair[1].isEmpty()) {
                settings.remove(pair[0]);
            } else {
                settings.computeIfAbsent(pair[0], name -> new ArrayList<>()).add(pair[1]);
            }
        });
    }

    private static Stream<String[]> assignments(Path file) {
        return String.join("\n", TextFile.settings(file))
                .replace("\\\n", " ")
                .lines()
                .map(line -> line.split("\\s*=\\s*", 2))
                .filter(pair -> pair.length == 2);
    }

    /** Returns the last value of a setting. */
    String get(String name, String otherwise) {
        List<String> values = settings.getOrDefault(name, List.of(otherwise));
        return values.get(values.size() - 1);
    }

    /** Returns the unit, its drop-in files and its environment files. */
    List<Path> files() {
        return Stream.concat(unitFiles.stream(), environmentFiles()).toList();
    }

    private Stream<Path> environmentFiles() {
        return settings.getOrDefault("EnvironmentFile", List.of()).stream()
                .map(name -> root.resolve(name.replaceFirst("^-?/+", "")));
    }

    /** Returns the words that replace the path of ZooKeeper's script in {@code commandLine}. */
    private static List<String> replacement(String commandLine, Path script, Path zooCfg) {
        return commandLine.contains("--config")
                ? List.of(script.toString())
                : List.of(script.toString(), "--config", String.valueOf(zooCfg.getParent()));
    }

    /** Returns the lines of {@link #dropIn}, which replace the script in each command and set {@code added}. Secrets are masked. */
    List<String> dropInLines(Path script, Path zooCfg, Map<String, String> added) {
        List<String> lines = new ArrayList<>(List.of("[Service]"));
        added.forEach((name, value) -> lines.add("Environment=\"" + name + "="
                + value.replaceAll("[\\\\\"]", "\\\\$0").replace("%", "%%") + "\""));
        settings.forEach((name, values) -> {
            if (name.startsWith("Exec") && values.stream().anyMatch(SCRIPT.asPredicate())) {
                lines.add(name + "=");
                for (String value : values) {
                    String words =
                            ShellWords.line(replacement(value, script, zooCfg)).replace("%", "%%");
                    lines.add(name + "="
                            + SCRIPT.matcher(OptionWords.shownOutput(value))
                                    .replaceAll("$1" + Matcher.quoteReplacement(words)));
                }
            }
        });
        return lines;
    }

    boolean sets(String variable) {
        return variables(Map.of()).containsKey(variable);
    }

    /** Environment files take precedence over the unit and its drop-in files. */
    private Map<String, String> variables(Map<String, String> added) {
        Map<String, String> variables = new TreeMap<>(Map.of("PATH", ServerUser.SYSTEM_PATH));
        for (String line : settings.getOrDefault("Environment", List.of())) {
            OptionWords.split(line).forEach(word -> variables.put(word.split("=", 2)[0], OptionWords.valueOf(word)));
        }
        variables.putAll(added);
        environmentFiles()
                .flatMap(ServiceUnit::assignments)
                .forEach(pair -> variables.put(pair[0], pair[1].replaceAll("^\"(.*)\"$|^'(.*)'$", "$1$2")));
        variables.keySet().removeIf(name -> !name.matches("[A-Za-z_]\\w*"));
        return variables;
    }

    /** Returns what systemd runs with {@link #dropInLines}. A wrapper around the script is left out. */
    StartCommand command(Path script, Path zooCfg, Map<String, String> added) {
        Map<String, String> variables = variables(added);
        String arguments =
                get("ExecStart", "").replaceFirst(".*?/zkServer\\.sh", "").replaceFirst("(\\d?>|[;&|]).*", "");
        List<String> words = new ArrayList<>(replacement(get("ExecStart", ""), script, zooCfg));
        words.addAll(OptionWords.split(VARIABLE.matcher(arguments)
                .replaceAll(name -> Matcher.quoteReplacement(variables.getOrDefault(name.group(1), "")))));
        Path directory = Path.of(get("WorkingDirectory", "/").replaceFirst("^-", ""));
        return new StartCommand(
                directory.isAbsolute() ? directory : Path.of("/"), variables, StartCommand.JVMFLAGS, List.of(), words);
    }
}
