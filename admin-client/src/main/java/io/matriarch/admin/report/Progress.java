package io.matriarch.admin.report;

import java.util.function.Supplier;

/** Receives the progress of a long operation. */
public interface Progress {
    /** Discards all progress. */
    Progress NONE = text -> {};

    /** Offers the current progress. Callers may do so very often, so the text is computed only if it is shown. */
    void show(Supplier<String> text);

    /** Withdraws the last text, because regular output follows. */
    default void clear() {}
}
