package io.matriarch.cli.terminal;

import io.matriarch.admin.report.Progress;
import java.io.PrintWriter;
import java.util.function.Supplier;

/** Reports the progress of a long operation. Redraws one line on a terminal, and otherwise prints a line every five seconds. */
public final class ProgressLine implements Progress {
    private static final long REPORT_EVERY_NANOS = 5_000_000_000L;
    private static final long REDRAW_EVERY_NANOS = 200_000_000L;

    private final PrintWriter err;
    private final boolean isTerminal;
    private final long reportEveryNanos;
    private long lastShownNanos = System.nanoTime();
    private boolean isLineDrawn;

    public ProgressLine(PrintWriter err, boolean isTerminal) {
        this(err, isTerminal, 0);
    }

    /** For an operation that takes {@code durationMillis}. A longer one prints less often, down to a line in five minutes. */
    public ProgressLine(PrintWriter err, boolean isTerminal, long durationMillis) {
        this.reportEveryNanos = Math.max(REPORT_EVERY_NANOS, Math.min(durationMillis / 1000, 300_000) * 1_000_000);
        this.err = err;
        this.isTerminal = isTerminal;
    }

    @Override
    public void show(Supplier<String> text) {
        long now = System.nanoTime();
        if (now - lastShownNanos < (isTerminal ? REDRAW_EVERY_NANOS : reportEveryNanos)) {
            return;
        }
        lastShownNanos = now;
        if (isTerminal) {
            err.print("\r\u001b[K" + text.get());
            isLineDrawn = true;
        } else {
            err.println(text.get());
        }
        err.flush();
    }

    @Override
    public void clear() {
        if (isLineDrawn) {
            err.print("\r\u001b[K");
            err.flush();
            isLineDrawn = false;
        }
    }
}
