package io.matriarch.harness.runbook;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A script for the machine of one server. A runbook is a section whose {@code sh} blocks start with a comment that names the machines,
 * such as {@code # On servers 2 and 3}. Every command must succeed, unless its line ends in a comment such as {@code # exit code 10}.
 */
public record RunbookStep(int sid, String script) {
    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)\n(.*?)```");
    private static final Pattern PRINTED_ZXID =
            Pattern.compile("matriarch restore .*--before (0x\\w+).*--deleted-until (0x\\w+)");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern EXIT_CODE = Pattern.compile("(?m)^(.*?) +# exit code (\\d+)$");

    /** Returns the steps below a heading in the text of a page, for an ensemble of the given size. */
    public static List<RunbookStep> parse(String page, String heading, int servers) {
        List<RunbookStep> steps = Stream.of(page.split("\n## "))
                .filter(section -> section.startsWith(heading + "\n"))
                .flatMap(section -> BLOCK.matcher(section).results())
                .flatMap(block -> machines(block.group(1), servers)
                        .mapToObj(sid -> new RunbookStep(sid, checkingExitCodes(block.group(2)))))
                .toList();
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("no sh block below the heading " + heading);
        }
        return steps;
    }

    /** Returns the script, with ZXID and LAST set as an operator would, from the command that {@code matriarch history} has printed. */
    public String scriptAfter(List<String> outputs) {
        Matcher printed = PRINTED_ZXID.matcher(String.join("", outputs));
        return (printed.find() ? "ZXID=" + printed.group(1) + " LAST=" + printed.group(2) + "\n" : "") + script;
    }

    private static String checkingExitCodes(String block) {
        return EXIT_CODE.matcher(block).replaceAll("code=0; $1 || code=\\$?; [ \\$code = $2 ]");
    }

    private static IntStream machines(String comment, int servers) {
        if (comment.startsWith("# On each server")) {
            return IntStream.rangeClosed(1, servers);
        } else if (!comment.matches("# On servers? \\d.*")) {
            throw new IllegalArgumentException("expected a comment that names servers, not " + comment);
        }
        return NUMBER.matcher(comment).results().mapToInt(number -> Integer.parseInt(number.group()));
    }
}
