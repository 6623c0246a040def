package io.matriarch.compat.fault;

import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.runbook.RunbookStep;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The runbooks of the manual, in the format of {@link RunbookStep}. */
enum Runbook {
    DELETED_SUBTREE("Deleted subtree"),
    LOST_QUORUM("Lost quorum"),
    LOST_DISK("Lost disk"),
    DAMAGED_FILE("Damaged file"),
    FULL_DISK("Full disk"),
    FULL_HEAP("Full heap"),
    ALL_DISKS_LOST("All disks lost"),
    GROWING("standalone.md", "Growing to three servers"),
    SHRINKING("standalone.md", "Shrinking to one server");

    static final String DISASTERS = "disaster-recovery.md";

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
                Installation.home().orElseThrow().resolve("docs/guide").resolve(page));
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
        List<String> outputs = new ArrayList<>();
        // A block can finish before its interruption, and leave nothing to do for the later runs.
        StringBuilder firstRuns = new StringBuilder();
        for (RunbookStep step : RunbookStep.parse(textOf(page), heading, shell.size())) {
            if (interruptions == null) {
                outputs.add(shell.run(step.sid(), step.scriptAfter(outputs)));
                continue;
            }
            String interrupted = "matriarch() { timeout " + (100 + interruptions.nextInt(1500))
                    + "e-3 matriarch \"$@\" || exit 0; }\n";
            firstRuns.append(shell.run(step.sid(), "set +e\n" + interrupted + step.scriptAfter(outputs) + "true"));
            for (int run = 0; run < 2; run++) {
                outputs.add(shell.run(step.sid(), "set +e\n" + step.scriptAfter(outputs) + "true"));
            }
        }
        return firstRuns + String.join("", outputs);
    }
}
