package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the public API with public-api.txt, in both directions. */
@VerifyTier
class PublicApiTest {
    private static final List<String> LISTED = Repository.entries("public-api.txt");

    private static PublicApi api;

    @BeforeAll
    static void read() throws Exception {
        api = new PublicApi(MainClasses.ALL, MainClasses.DIRECTORY);
    }

    @Test
    void listedEntries_stillExist() {
        assertThat(api.missing(LISTED))
                .as("removed or changed API: restore it, or remove its entry and add the upgrade step to the changelog")
                .isEmpty();
    }

    @Test
    void publicDeclarations_areInternalOrListed() {
        List<String> unlisted = api.unlisted(LISTED);
        assertThat(unlisted)
                .withFailMessage(
                        "New public API. Use @Internal or a package named internal. If it is meant for users, add these"
                                + " lines to tooling/rules/src/test/resources/public-api.txt:%n%s",
                        String.join("\n", unlisted))
                .isEmpty();
    }
}
