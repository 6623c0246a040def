package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

@VerifyTier
class GuidePageTest {
    @Test
    void markersApplyToTheNextBlockOnly() {
        GuidePage page = GuidePage.parse("""
                <!-- untested: needs root -->
                ```console
                $ reboot
                ```
                <!-- exit: 1 -->
                ```console
                $ false
                ```
                ```console
                $ echo a
                a
                ```
                """);

        assertThat(page.steps())
                .containsExactly(
                        new GuidePage.Step("false", 1, List.of()), new GuidePage.Step("echo a", 0, List.of("a")));
    }

    @Test
    void numbersMayDiffer_butWordsAndTheirOrderMayNot() {
        GuidePage.Step step = new GuidePage.Step("", 0, List.of("Saved 0x1f in 20 ms.", "…", "Done: …"));

        assertThat(step.matches("Saved  0x200000003 in 1.5 s.\nMore\nDone: all"))
                .isTrue();
        assertThat(step.matches("Lost 0x1f in 20 ms.\nDone: all")).isFalse();
        assertThat(step.matches("Done: all\nSaved 0x1f in 20 ms.")).isFalse();
        assertThat(step.matches("Saved 0x1f in 20 ms.")).isFalse();
    }

    @Test
    void everyPageWithCommands_namesItsFixture() throws IOException {
        assertThat(GuideMatrix.pagesWithCommands()).isNotEmpty();
        for (Path page : GuideMatrix.pagesWithCommands()) {
            assertThat(GuidePage.parse(Files.readString(page)).fixture())
                    .as("the test marker of %s", page)
                    .isIn("ensemble", "hosts", "local");
        }
    }
}
