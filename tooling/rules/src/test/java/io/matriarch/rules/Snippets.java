package io.matriarch.rules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The named regions of the examples, and the blocks of the manual that quote them. */
final class Snippets {
    private static final Pattern REGION =
            Pattern.compile("(?ms)^ *(?://|#|<!--) snippet: ([\\w-]+)[^\\n]*\\n(.*?)^ *(?://|#|<!--) end snippet");

    /** Groups: the marker with the opening fence, the name, the code. */
    private static final Pattern QUOTE = Pattern.compile("(?ms)^(<!-- snippet: ([\\w-]+) -->\\n```\\w*\\n)(.*?)^```");

    private static final Pattern SOURCE = Pattern.compile(".*\\.(java|xml|yaml|properties)");

    private final Map<String, String> regions = new HashMap<>();

    private Snippets() {}

    static Snippets read(Path examples) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(examples)) {
            files = all.filter(file -> SOURCE.matcher(file.toString()).matches())
                    .filter(file -> !examples.relativize(file).toString().contains("target"))
                    .toList();
        }
        Snippets snippets = new Snippets();
        for (Path file : files) {
            Matcher region = REGION.matcher(Files.readString(file));
            while (region.find()) {
                String code = region.group(2).stripTrailing().stripIndent() + "\n";
                if (snippets.regions.put(region.group(1), code) != null) {
                    throw new IllegalStateException("Duplicate snippet '" + region.group(1) + "' in " + file);
                }
            }
        }
        return snippets;
    }

    static String withoutQuotes(String page) {
        return QUOTE.matcher(page).replaceAll("");
    }

    /** Returns the names of the blocks that differ from their regions. */
    List<String> outdatedIn(String page) {
        if (withoutQuotes(page).contains("\n<!-- snippet")
                || withoutQuotes(page).startsWith("<!-- snippet")) {
            throw new IllegalStateException("A snippet marker is not directly followed by a fenced block");
        }
        return QUOTE.matcher(page)
                .results()
                .filter(quote -> !quote.group(3).equals(region(quote.group(2))))
                .map(quote -> quote.group(2))
                .toList();
    }

    String update(String page) {
        return QUOTE.matcher(page)
                .replaceAll(quote -> Matcher.quoteReplacement(quote.group(1) + region(quote.group(2)) + "```"));
    }

    private String region(String name) {
        String code = regions.get(name);
        if (code == null) {
            throw new IllegalStateException("Unknown snippet '" + name + "': expected one of " + regions.keySet());
        }
        return code;
    }
}
