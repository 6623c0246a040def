package io.matriarch.provision.adopt;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The settings of a systemd unit and its drop-in files that decide how the server is started. */
final class ServiceUnit {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?(\\w+)}?");

    private final Path root;
    private final List<Path> unitFiles = new ArrayList<>();
    private final Map<String, List<String>> settings = new HashMap<>();

    ServiceUnit(Path root, Path unit) {
        this.root = root;
        String dropIns = unit.getFileName() + ".d";
        Map<String, Path> byName = new TreeMap<>();
        Stream.of(
                        unit.resolveSibling(dropIns),
                        root.resolve("etc/systemd/system").resolve(dropIns))
                .flatMap(directory -> TextFile.entries(directory).stream())
                .filter(file -> file.toString().endsWith(".conf"))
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

    /** Returns the words that replace the path of ZooKeeper's script. */
    List<String> replacement(Path script, Path zooCfg) {
        return get("ExecStart", "").contains("--config")
                ? List.of(script.toString())
                : List.of(script.toString(), "--config", String.valueOf(zooCfg.getParent()));
    }

    /** Returns what systemd runs after the replacement. A wrapper around the script is left out. */
    StartCommand command(Path script, Path zooCfg) {
        Map<String, String> variables = new TreeMap<>(Map.of("PATH", ServerUser.SYSTEM_PATH));
        for (String line : settings.getOrDefault("Environment", List.of())) {
            OptionWords.split(line).forEach(word -> variables.put(word.split("=", 2)[0], OptionWords.valueOf(word)));
        }
        environmentFiles()
                .flatMap(ServiceUnit::assignments)
                .forEach(pair -> variables.put(pair[0], pair[1].replaceAll("^\"(.*)\"$|^'(.*)'$", "$1$2")));
        variables.keySet().removeIf(name -> !name.matches("[A-Za-z_]\\w*"));
        String arguments =
                get("ExecStart", "").replaceFirst(".*?/zkServer\\.sh", "").replaceFirst("(\\d?>|[;&|]).*", "");
        List<String> words = new ArrayList<>(replacement(script, zooCfg));
        words.addAll(OptionWords.split(VARIABLE.matcher(arguments)
                .replaceAll(name -> Matcher.quoteReplacement(variables.getOrDefault(name.group(1), "")))));
        Path directory = Path.of(get("WorkingDirectory", "/").replaceFirst("^-", ""));
        return new StartCommand(
                directory.isAbsolute() ? directory : Path.of("/"), variables, StartCommand.JVMFLAGS, List.of(), words);
    }
}
