package io.matriarch.compat.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The runbooks of the manual. Each is a section whose {@code sh} blocks start with a comment that names the machines, such
 * as {@code # On servers 2 and 3}. Every command must succeed, unless its line ends in a comment such as {@code # exit code 10}.
 */
enum Runbook {
    DELETED_SUBTREE("Deleted subtree"),
    LOST_QUORUM("Lost quorum"),
    ALL_DISKS_LOST("All disks lost"),
    LOST_DISK("Lost disk"),
    DAMAGED_FILE("Damaged file"),
    FULL_DISK("Full disk"),
    FULL_HEAP("Full heap"),
    GROWING("standalone.md", "Growing to three servers"),
    SHRINKING("standalone.md", "Shrinking to one server");

    static final String DISASTERS = "disaster-recovery.md";

    private static final Pattern BLOCK = Pattern.compile("(?s)```sh\n(.*?)\n(.*?)```");
    private static final Pattern PRINTED_ZXID =
            Pattern.compile("matriarch restore .*--before (0x\\w+).*--deleted-until (0x\\w+)");
    private static final Pattern NUMBER = Pattern.compile("\\d+");
    private static final Pattern EXIT_CODE = Pattern.compile("(?m)^(.*?) +# exit code (\\d+)$");

    final String page;
    final String heading;

    Runbook(String heading) {
        this(Runbook.DISASTERS, heading);
    }

    Runbook(String page, String heading) {
        this.page = page;
        this.heading = heading;
    }

    static String textOf(String page) throws IOException {
        return Files.readString(
                Installation.home().orElseThrow().resolve("docs").resolve(page));
    }

    /** Executes all blocks in order, and returns their output. */
    String execute(OperatorShell shell) throws IOException, InterruptedException {
        return execute(shell, null);
    }

    /**
     * As {@link #execute(OperatorShell)}, unless {@code interruptions} is given. Each block is then interrupted at a random time, and pasted
     * twice more. A repeated command may refuse, so the caller must check the result.
     */
    String execute(OperatorShell shell, @Nullable Random interruptions) throws IOException, InterruptedException {
        String section = List.of(textOf(page).split("\n## ")).stream()
                .filter(text -> text.startsWith(heading + "\n"))
                .findFirst()
                .orElseThrow();
        List<String> outputs = new ArrayList<>();
        Matcher block = BLOCK.matcher(section);
        while (block.find()) {
            String script = EXIT_CODE.matcher(block.group(2)).replaceAll("code=0; $1 || code=\\$?; [ \\$code = $2 ]");
            for (int sid : machines(block.group(1), shell.size())) {
                if (interruptions == null) {
                    outputs.add(shell.run(sid, zxidIn(outputs) + script));
                    continue;
                }
                String interrupted = "matriarch() { timeout " + (100 + interruptions.nextInt(1500))
                        + "e-3 matriarch \"$@\" || exit 0; }\n";
                shell.run(sid, "set +e\n" + interrupted + zxidIn(outputs) + script + "true");
                for (int run = 0; run < 2; run++) {
                    outputs.add(shell.run(sid, "set +e\n" + zxidIn(outputs) + script + "true"));
                }
            }
        }
        assertThat(outputs).as("blocks of %s", heading).isNotEmpty();
        return String.join("", outputs);
    }

    /** Sets ZXID and LAST as an operator would, from the command that {@code matriarch history} has printed. */
    private static String zxidIn(List<String> outputs) {
        Matcher printed = PRINTED_ZXID.matcher(String.join("", outputs));
        return printed.find() ? "ZXID=" + printed.group(1) + " LAST=" + printed.group(2) + "\n" : "";
    }

    private static List<Integer> machines(String comment, int servers) {
        if (comment.startsWith("# On each server")) {
            return IntStream.rangeClosed(1, servers).boxed().toList();
        }
        assertThat(comment).matches("# On servers? \\d.*");
        return NUMBER.matcher(comment)
                .results()
                .map(MatchResult::group)
                .map(Integer::valueOf)
                .toList();
    }
}
