package io.matriarch.cli.restore;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.restore.RestoreOutput;
import io.matriarch.cli.terminal.InterruptNotice;
import java.io.PrintWriter;
import java.util.List;

/** The command's output. Results and warnings go to standard output, and progress to standard error. */
final class RestorePrinter implements RestoreOutput {
    private static final int MAX_LISTED = 20;

    private final PrintWriter out;
    private final Progress progress;
    private final InterruptNotice notice;
    private final boolean listsAll;
    private final SuggestedCommands commands;
    private volatile boolean hasBegun;

    RestorePrinter(
            PrintWriter out, Progress progress, InterruptNotice notice, boolean listsAll, SuggestedCommands commands) {
        this.commands = commands;
        this.notice = notice;
        this.out = out;
        this.progress = progress;
        this.listsAll = listsAll;
    }

    @Override
    public void line(String text) {
        progress.clear();
        out.println(commands.complete(text));
        out.flush();
    }

    @Override
    public void warn(String text) {
        line("Warning: " + text);
    }

    @Override
    public Progress progress() {
        return progress;
    }

    @Override
    public void enter(String state) throws InterruptedException {
        notice.enter(commands.complete(state));
        hasBegun = true;
    }

    /** Returns the outcome of a run that an unexpected error has ended. */
    Outcome outcomeOfFailure() {
        return hasBegun ? Outcome.UNKNOWN : Outcome.NOT_DONE;
    }

    /** Prints a heading with the number of items, and the first items. Prints nothing if there are none. */
    @Override
    public void list(String heading, List<?> items) {
        if (items.isEmpty()) {
            return;
        }
        line(heading + " (" + items.size() + "):");
        int shown = listsAll ? items.size() : Math.min(items.size(), MAX_LISTED);
        items.subList(0, shown).forEach(item -> out.println("  " + item));
        if (shown < items.size()) {
            out.println("  ... and " + (items.size() - shown) + " more (--verbose lists all)");
        }
        out.flush();
    }
}
