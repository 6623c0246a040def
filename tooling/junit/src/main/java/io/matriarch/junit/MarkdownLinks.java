package io.matriarch.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the links to files in the Markdown pages of an unpacked distribution. */
public final class MarkdownLinks {
    private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s:]+)[#)]");

    private MarkdownLinks() {}

    /** Returns the targets of the links in all pages below {@code directory}, whether or not they exist. */
    public static List<Path> targetsIn(Path directory) throws IOException {
        List<Path> targets = new ArrayList<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(Files.readString(page))
                        .results()
                        .forEach(match -> targets.add(page.resolveSibling(match.group(1))));
            }
        }
        return targets;
    }
}
