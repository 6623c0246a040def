package io.matriarch.cli.restore;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.Progress;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The command's output. Results and warnings go to standard output, and progress to standard error. */
final class RestoreOutput {
    private static final int MAX_LISTED = 20;

    private final PrintWriter out;
    private final Progress progress;
    private final InterruptNotice notice;
    private final boolean listsAll;

    RestoreOutput(PrintWriter out, Progress progress, InterruptNotice notice, boolean listsAll) {
        this.notice = notice;
        this.out = out;
        this.progress = progress;
        this.listsAll = listsAll;
    }

    void line(String text) {
        progress.clear();
        out.println(text);
        out.flush();
    }

    void warn(String text) {
        line("Warning: " + text);
    }

    void progress(Supplier<String> text) {
        progress.show(text);
    }

    Progress progress() {
        return progress;
    }

    /** Sets what an interrupted command says about its changes, and about how to continue. */
    void enter(String state) throws InterruptedException {
        notice.enter(state);
    }

    void endProgress() {
        progress.clear();
    }

    /** Prints a heading with the number of items, and the first items. Prints nothing if there are none. */
    void list(String heading, List<?> items) {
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

    /** Returns a file name that does not exist in {@code directory} yet, for the copy of what a restore replaces. */
    static Path unusedName(Path directory, String suffix) {
        String stem = Archive.SAVED_PREFIX
                + DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.now());
        Path path = directory.resolve(stem + suffix);
        for (int number = 2; Files.exists(path, LinkOption.NOFOLLOW_LINKS); number++) {
            path = directory.resolve(stem + "-" + number + suffix);
        }
        return path.toAbsolutePath().normalize();
    }
}
