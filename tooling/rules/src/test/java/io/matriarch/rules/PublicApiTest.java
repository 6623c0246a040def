package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the public API with public-api.txt. {@code -Dmatriarch.rewrite=true} writes the file. */
@VerifyTier
class PublicApiTest {
    private static final Path FILE = Path.of("src", "test", "resources", "public-api.txt");
    private static final List<String> HEADER = List.of(
            "# The supported Java API, written by PublicApiTest. An entry is public unless it says protected.",
            "# Removing an entry needs an upgrade step in the changelog.");

    @Test
    void publicDeclarations_areExactlyTheListedOnes() throws Exception {
        List<String> actual = new PublicApi(MainClasses.ALL, MainClasses.DIRECTORY).entries();
        if (Boolean.getBoolean("matriarch.rewrite")) {
            Files.write(FILE, Stream.concat(HEADER.stream(), actual.stream()).toList());
        }
        List<String> listed = Repository.entries("public-api.txt");
        assertThat(Stream.concat(onlyIn(listed, actual, "removed: "), onlyIn(actual, listed, "added: ")))
                .as(
                        "The public API has changed. Hide what is not meant for users with @Internal or a package named internal."
                                + " Add the upgrade step for a removal to the changelog. Then run:"
                                + " mvn test -pl tooling/rules -am -Dtest=PublicApiTest -Dsurefire.failIfNoSpecifiedTests=false -Dmatriarch.rewrite=true")
                .isEmpty();
    }

    private static Stream<String> onlyIn(List<String> entries, List<String> others, String label) {
        return entries.stream().filter(entry -> !others.contains(entry)).map(entry -> label + entry);
    }
}
