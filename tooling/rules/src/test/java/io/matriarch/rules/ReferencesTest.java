package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.MarkdownLinks;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the pages and the code refer to is there: files, headings, rules of the protocol. */
@VerifyTier
class ReferencesTest {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern RULE =
            Pattern.compile("\\b(?:ELECTION|ZAB|DISK|CLIENT|KEEPER|SURFACE)-[A-Z]?\\d+(?:\\.\\d+)*");

    /** A section's heading, or an id in bold. */
    private static final Pattern DEFINITION =
            Pattern.compile("(?m)(?:^#+ |\\*\\*)(" + RULE.pattern() + ")(?= |\\*\\*)");

    private static final Pattern QUALIFIED_NAME = Pattern.compile("`([a-z]+(?:\\.\\w+)+)`");
    private static final Pattern CONSTANT = Pattern.compile("`([A-Z_]+)`");
    private static final Pattern PAGE_IN_CODE = Pattern.compile("docs/[\\w/.-]+\\.(?:md|svg)");

    @Test
    void everyLink_leadsToAPageAndHeadingThatExist() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            Matcher link = LINK.matcher(text(page));
            while (link.find()) {
                if (!link.group(1).contains("://") && !exists(page, link.group(1), link.group(2))) {
                    broken.add(Repository.root().relativize(page) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyRuleThatIsCited_isInTheReference() {
        Set<String> defined = new HashSet<>();
        for (Path page : pages()) {
            Matcher definition = DEFINITION.matcher(text(page));
            while (definition.find()) {
                defined.add(definition.group(1));
            }
        }
        assertThat(defined).hasSizeGreaterThan(100);
        List<String> unknown = new ArrayList<>();
        for (Path file : citing()) {
            Matcher cited = RULE.matcher(text(file));
            while (cited.find()) {
                if (!defined.contains(cited.group())) {
                    unknown.add(Repository.root().relativize(file) + ": " + cited.group());
                }
            }
        }
        assertThat(unknown).isEmpty();
    }

    /** Only a rule's ID can be checked. A page's name with a section number goes stale unnoticed. */
    @Test
    void everyScenario_citesRulesByTheirIds() {
        assertThat(scenarios())
                .isNotEmpty()
                .allMatch(file -> RULE.matcher(text(file)).find(), "cites a rule")
                .allMatch(file -> !text(file).contains(".md"), "cites no page");
    }

    @Test
    void everyPageThatCodeNames_exists() {
        List<String> missing = new ArrayList<>();
        for (Path file : sources()) {
            Matcher named = PAGE_IN_CODE.matcher(text(file));
            while (named.find()) {
                if (!Files.exists(Repository.root().resolve(named.group()))) {
                    missing.add(Repository.root().relativize(file) + ": " + named.group());
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void everyPackageAndClassOnTheArchitecturePage_exists() {
        assertNamesExist("docs/internals/architecture.md", "zoo.cfg", "ensemble.json", "setup.sh");
    }

    @Test
    void everyClassThatZooKeepersCodeIsMappedTo_exists() {
        assertNamesExist("docs/internals/protocol/README.md", "zoo.cfg", "org.apache.zookeeper.server");
    }

    private static void assertNamesExist(String page, String... foreign) {
        List<String> classes =
                MainClasses.ALL.stream().map(type -> "." + type.getName() + ".").toList();
        List<String> names = QUALIFIED_NAME
                .matcher(text(Repository.root().resolve(page)))
                .results()
                .map(match -> match.group(1))
                .filter(name -> !List.of(foreign).contains(name))
                .toList();
        assertThat(names)
                .isNotEmpty()
                .allMatch(name -> classes.stream().anyMatch(type -> type.contains("." + name + ".")));
    }

    @Test
    void everyInvariantOnTheInvariantsPage_exists() {
        String declarations =
                text(Repository.root().resolve("sim/src/main/java/io/matriarch/sim/check/Invariant.java"));
        List<String> names = CONSTANT.matcher(text(Repository.root().resolve("docs/internals/invariants.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(names).isNotEmpty().allMatch(name -> declarations.contains(" " + name + "("));
    }

    private static boolean exists(Path page, String file, String heading) throws IOException {
        Path target = file.isEmpty() ? page : page.resolveSibling(file).normalize();
        return Files.exists(target)
                && (heading == null || MarkdownLinks.anchorsIn(target).contains(heading));
    }

    private static List<Path> citing() {
        return Stream.of(pages(), sources(), scenarios()).flatMap(List::stream).toList();
    }

    private static List<Path> scenarios() {
        try (Stream<Path> files = Files.list(Repository.root().resolve("sim/src/test/resources/scenarios"))) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> sources() {
        return Stream.concat(Repository.sources("main").stream(), Repository.sources("test").stream())
                .toList();
    }

    private static List<Path> pages() {
        try (Stream<Path> top = Files.list(Repository.root());
                Stream<Path> docs = Files.walk(Repository.root().resolve("docs"))) {
            return Stream.concat(top, docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
