package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The text of a list of elections. */
class ElectionListingTest {
    @Test
    void unreadablePathsGetOneHint() {
        assertThat(print("/a", "/b")).contains("/a", "/b").containsOnlyOnce("--auth");
        assertThat(print()).isEmpty();
    }

    private static String print(String... unreadable) {
        StringWriter text = new StringWriter();
        new ElectionListing(List.of(), List.of(unreadable), true).print(new PrintWriter(text));
        return text.toString();
    }
}
