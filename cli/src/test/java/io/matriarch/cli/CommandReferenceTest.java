package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Compares docs/reference/commands.md with the help texts. With {@code -Dmatriarch.rewrite=true}, it regenerates the page. */
class CommandReferenceTest {
    private static final Path PAGE = Path.of("../docs/reference/commands.md");
    private static final String MARKER =
            "<!-- CommandReferenceTest generates the rest of this page from the help texts. -->\n\n";
    private static final String REGENERATE =
            "mvn test -pl cli -am -Dtest=CommandReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dmatriarch.rewrite=true";
    private static final Set<String> COMMON_OPTIONS =
            Set.of("--auth", "--client-configuration", "--config", "--context", "--servers");

    @Test
    void pageMatchesTheHelpTexts() throws IOException {
        Map<String, CommandLine> byName = Main.commandLine().getSubcommands();
        List<CommandLine> commands = CommandGroups.ALL.stream()
                .flatMap(group -> group.commands().stream())
                .filter(byName::containsKey)
                .map(byName::get)
                .toList();
        assertThat(commands).containsAll(byName.values());
        String page = Files.readString(PAGE).replace("\r\n", "\n");
        assertThat(page).contains(MARKER);
        String generated = page.substring(0, page.indexOf(MARKER))
                + MARKER
                + new CommandReference(commands, COMMON_OPTIONS).render();
        if (Boolean.getBoolean("matriarch.rewrite")) {
            Files.writeString(PAGE, generated);
            return;
        }
        assertThat(PAGE)
                .as("%s is stale. Regenerate it with: %s", PAGE, REGENERATE)
                .usingCharset("UTF-8")
                .hasContent(generated);
    }
}
