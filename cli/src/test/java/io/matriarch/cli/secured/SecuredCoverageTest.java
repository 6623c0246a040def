package io.matriarch.cli.secured;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.Launchers;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails if a command, route, runbook or opcode has no case on a secured ensemble, or if a case names one that does not exist. */
class SecuredCoverageTest {
    private static final Map<String, List<String>> NEVER_CONNECT = Map.of(
            "CommandTable declares them offline",
            Inventory.commands().stream()
                    .filter(command -> Launchers.offlineCommands().contains(command.split(" ", -1)[1]))
                    .toList(),
            "it is a simulation",
            List.of("console GET /playground"),
            "they print fixed text",
            List.of("verb help", "verb version"),
            "they concern only the shell itself",
            List.of("verb history", "verb printwatches", "verb quit"));

    private static final Map<String, List<String>> NO_ACCESS_TO_DATA = Map.of(
            "they are not requests of clients",
            List.of("opcode NOTIFICATION", "opcode ERROR", "opcode CREATE_SESSION"),
            "they concern only the caller's own session",
            List.of(
                    "opcode PING",
                    "opcode SYNC",
                    "opcode WHO_AM_I",
                    "opcode CHECK_WATCHES",
                    "opcode REMOVE_WATCHES",
                    "opcode CLOSE_SESSION"),
            "it is a simulation",
            List.of("console GET /playground"));

    /** These commands manage only an ensemble that {@code init} has made. */
    private static final List<String> OF_ENSEMBLE_LIFE = List.of(
            "init",
            "deploy",
            "app add",
            "app grant",
            "app revoke",
            "app remove",
            "app list",
            "certs status",
            "certs renew",
            "certs rotate");

    private static final String ENSEMBLE_LIFE_TEST = "dist/src/test/java/io/matriarch/dist/EnsembleLifeMatrix.java";
    private static final String APPLICATIONS_TEST = "dist/src/test/java/io/matriarch/dist/ApplicationsMatrix.java";

    @Test
    void everyCommandRouteAndRunbook_runsOnSecuredEnsembles() throws Exception {

        Set<String> cases = cases(NEVER_CONNECT, "SecuredCommandsMatrix", "SecuredRunbooksMatrix");
        for (String command : OF_ENSEMBLE_LIFE) {

            assertThat(Inventory.read(ENSEMBLE_LIFE_TEST) + Inventory.read(APPLICATIONS_TEST))
                    .containsPattern(command.replace(" ", "\\W+"));
            cases.add("command " + command);
        }
        assertMatch(
                cases,
                "SecuredCommandsMatrix or SecuredRunbooksMatrix",
                Stream.of(
                        Inventory.commands(),
                        Inventory.verbs(),
                        Inventory.adminRoutes(),
                        Inventory.consoleRoutes(),
                        Inventory.sidecarRoutes(),
                        Inventory.endpoints(),
                        Inventory.runbooks()));
    }

    /** Admin routes and four-letter words need no entry, because that test sends all of them. */
    @Test
    void everyOpcodeAndRoute_isTriedWithoutPermission() throws Exception {
        assertMatch(
                cases(NO_ACCESS_TO_DATA, "SecuredAccessMatrix"),
                "SecuredAccessMatrix",
                Stream.of(Inventory.opcodes(), Inventory.consoleRoutes(), Inventory.sidecarRoutes()));
    }

    private static void assertMatch(Set<String> cases, String tests, Stream<List<String>> inventory) {
        List<String> all = inventory.flatMap(List::stream).toList();
        assertThat(all.stream().filter(item -> !cases.contains(item)))
                .as("add a case with @Covers to %s, or state here why none is needed", tests)
                .isEmpty();
        assertThat(cases.stream().filter(item -> !all.contains(item)))
                .as("cases for something that does not exist")
                .isEmpty();
    }

    /** The classes are named in strings because they belong to later tiers. Only their annotations are read. */
    private static Set<String> cases(Map<String, List<String>> exempt, String... classes)
            throws ClassNotFoundException {
        Set<String> cases = new TreeSet<>();
        exempt.values().forEach(cases::addAll);
        for (String name : classes) {
            for (Method test :
                    Class.forName(Covers.class.getPackageName() + "." + name).getDeclaredMethods()) {
                if (test.isAnnotationPresent(Covers.class)) {
                    for (String entry : test.getAnnotation(Covers.class).value()) {
                        firstColumn(test).forEach(value -> cases.add(entry.replace("{0}", value)));
                    }
                }
            }
        }
        return cases;
    }

    private static Stream<String> firstColumn(Method test) {
        CsvSource table = test.getAnnotation(CsvSource.class);
        return table == null ? Stream.of("") : table.textBlock().lines().map(row -> row.split("[|?]")[0].strip());
    }
}
