package io.matriarch.dist;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of a page of the guide, and the output that it shows for them. CONTRIBUTING.md describes the markers.
 *
 * @param fixture the value of the page's test marker, or empty
 */
record GuidePage(String fixture, List<Step> steps) {
    private static final Pattern MARKER = Pattern.compile("<!-- (test|setup|exit|untested): (.*) -->");

    /** Hexadecimal IDs, and numbers with their unit, which changes with their size. */
    private static final String NUMBER = "\\b(?:0x)?[0-9a-f]*\\d[0-9a-f]*\\b|\\d+";

    private static final String QUANTITY = "#(?:[.,]#)*(?: ?(?:[µm]?s|[kKM]?B)\\b)?";

    record Step(String command, int exitCode, List<String> shown) {
        boolean isInBackground() {
            return command.endsWith("&");
        }

        /** Whether the output has each shown line, in order. Numbers and spacing may differ, and an ellipsis stands for any text. */
        boolean matches(String output) {
            Iterator<String> lines = output.lines().map(GuidePage::normalize).iterator();
            return shown.stream()
                    .map(GuidePage::normalize)
                    .filter(line -> !line.matches("…?"))
                    .map(line -> Pattern.compile(Pattern.quote(line).replaceAll(" ?… ?", "\\\\E.*\\\\Q")))
                    .allMatch(expected -> skipTo(expected, lines));
        }
    }

    static GuidePage parse(String text) {
        String fixture = "";
        List<Step> steps = new ArrayList<>();
        int exitCode = 0;
        boolean isTested = true;
        Iterator<String> lines = text.lines().map(String::strip).iterator();
        while (lines.hasNext()) {
            String line = lines.next();
            Matcher marker = MARKER.matcher(line);
            if (marker.matches()) {
                switch (marker.group(1)) {
                    case "test" -> fixture = marker.group(2);
                    case "setup" -> steps.add(new Step(marker.group(2), 0, List.of()));
                    case "exit" -> exitCode = Integer.parseInt(marker.group(2));
                    default -> isTested = false;
                }
            } else if (line.equals("```bash")) {
                steps.add(readScript(lines));
            } else if (line.startsWith("```")) {
                if (isTested && line.equals("```console")) {
                    steps.addAll(readBlock(lines, exitCode));
                }
                exitCode = 0;
                isTested = true;
            }
        }
        return new GuidePage(fixture, steps);
    }

    private static Step readScript(Iterator<String> lines) {
        StringBuilder script = new StringBuilder("(set -e\n");
        for (String line = lines.next(); !line.equals("```"); line = lines.next()) {
            script.append(line).append('\n');
        }
        return new Step(script + ")", 0, List.of());
    }

    private static List<Step> readBlock(Iterator<String> lines, int exitCode) {
        List<Step> steps = new ArrayList<>();
        for (String line = lines.next(); !line.equals("```"); line = lines.next()) {
            if (line.startsWith("$ ")) {
                String command = line.substring(2);
                while (command.endsWith("\\")) {
                    command += "\n" + lines.next();
                }
                steps.add(new Step(command, exitCode, new ArrayList<>()));
            } else {
                steps.get(steps.size() - 1).shown().add(line);
            }
        }
        return steps;
    }

    private static boolean skipTo(Pattern expected, Iterator<String> lines) {
        while (lines.hasNext()) {
            if (expected.matcher(lines.next()).matches()) {
                return true;
            }
        }
        return false;
    }

    private static String normalize(String line) {
        return line.strip().replaceAll("\\s+", " ").replaceAll(NUMBER, "#").replaceAll(QUANTITY, "#");
    }
}
