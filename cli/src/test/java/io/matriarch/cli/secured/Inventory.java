package io.matriarch.cli.secured;

import io.matriarch.cli.Launchers;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists what the product offers, from its command tree, its sources and its manual, in the form of {@link Covers}. */
final class Inventory {
    private static final String SERVER = "server/src/main/java/io/matriarch/server/";
    private static final String CLI = "cli/src/main/java/io/matriarch/cli/";
    private static final String SUPERVISOR = "supervisor/src/main/java/io/matriarch/supervisor/";

    private Inventory() {}

    static String read(String file) {
        try {
            return Files.readString(Path.of("..", file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> commands() {
        return commandsBelow("command", Launchers.commandLine()).toList();
    }

    private static Stream<String> commandsBelow(String prefix, CommandLine parent) {
        return parent.getSubcommands().values().stream().distinct().flatMap(command -> {
            String name = prefix + " " + command.getCommandName();
            boolean isOnlyAGroup = !command.getSubcommands().isEmpty()
                    && command.getCommandSpec().options().stream()
                            .allMatch(option -> option.usageHelp() || option.versionHelp());
            return Stream.concat(isOnlyAGroup ? Stream.empty() : Stream.of(name), commandsBelow(name, command));
        });
    }

    static List<String> verbs() {
        return find("verb ", read(CLI + "shell/Verbs.java"), "\\sadd\\(\\s*\"(\\w+)\"");
    }

    static List<String> adminRoutes() {
        List<String> routes = new ArrayList<>(List.of("admin /commands", "admin /console/"));
        routes.addAll(find("admin ", read(SERVER + "admin/AdminPort.java"), "case \"(/[^\"]*)\""));
        constant("admin.DatabaseCommands", "NAMES").forEach(name -> routes.add("admin /commands/" + name));
        constant("admin.ShedCommand", "NAMES").forEach(name -> routes.add("admin /commands/" + name));
        constant("admin.SessionCloseCommand", "NAMES").forEach(name -> routes.add("admin /commands/" + name));
        var names = ReflectionSupport.findMethod(serverClass("admin.Commands"), "names")
                .orElseThrow();
        ((List<?>) ReflectionSupport.invokeMethod(names, null)).forEach(name -> routes.add("admin /commands/" + name));
        return routes;
    }

    static List<String> consoleRoutes() throws IOException {
        JsonNode paths = new JsonMapper()
                .readTree(read("console/src/main/resources/io/matriarch/console/openapi.json"))
                .get("paths");
        List<String> routes = new ArrayList<>();
        paths.propertyNames()
                .forEach(path -> paths.get(path)
                        .propertyNames()
                        .forEach(method -> routes.add(
                                "console " + method.toUpperCase(Locale.ROOT) + " " + path.replace("{id}", "1"))));
        return routes;
    }

    static List<String> sidecarRoutes() {
        return find("sidecar ", read(SUPERVISOR + "sidecar/StreamHandler.java"), "\"(/[\\w/-]+)\"");
    }

    /** Returns the routes of {@code --metrics} and {@code --http}. */
    static List<String> endpoints() {
        return find(
                "endpoint ",
                read(SUPERVISOR + "metrics/MetricsEndpoint.java") + read(SUPERVISOR + "elect/LeaderEndpoint.java"),
                "\"(/\\w+)\"");
    }

    /** Returns each section of the page on disasters, and each section of another page that has executable steps. */
    static List<String> runbooks() throws IOException {
        List<String> runbooks =
                new ArrayList<>(find("runbook ", read("docs/guide/disaster-recovery.md"), "(?m)^## (.*)"));
        runbooks.addAll(find(
                "runbook ", read("docs/guide/operations.md"), "(?m)^## (Rolling restart|Changing the membership)$"));
        try (Stream<Path> pages = Files.list(Path.of("../docs/guide"))) {
            pages.filter(page -> page.toString().endsWith(".md"))
                    .flatMap(page ->
                            Stream.of(read("docs/guide/" + page.getFileName()).split("\n## ")))
                    .filter(section ->
                            section.contains("```sh\n# On server") || section.contains("```sh\n# On each server"))
                    .forEach(section -> runbooks.add("runbook " + section.substring(0, section.indexOf('\n'))));
        }
        return runbooks;
    }

    static List<String> opcodes() {
        return Stream.of(OpCode.class.getFields())
                .map(field -> "opcode " + field.getName())
                .toList();
    }

    static List<String> fourLetterWords() {
        return constant("internal.words.FourLetterWords", "KNOWN")
                .map(Object::toString)
                .toList();
    }

    private static Stream<?> constant(String type, String name) {
        try {
            var field = serverClass(type).getDeclaredField(name);
            field.setAccessible(true);
            return ((Collection<?>) field.get(null)).stream();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Class<?> serverClass(String name) {
        return ReflectionSupport.tryToLoadClass("io.matriarch.server." + name).getOrThrow(IllegalStateException::new);
    }

    private static List<String> find(String prefix, String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> prefix + match.group(1))
                .toList();
    }
}
