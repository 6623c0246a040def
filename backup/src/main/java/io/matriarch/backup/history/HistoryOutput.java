package io.matriarch.backup.history;

import io.matriarch.admin.report.Progress;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The destinations of a history's results.
 *
 * @param notes receives warnings and hints
 * @param isClosed whether the reader has gone, which ends the scan
 */
public record HistoryOutput(
        HistoryPrinter printer, Consumer<String> notes, Progress progress, BooleanSupplier isClosed) {
    void note(String text) {
        notes.accept(text);
    }

    HistoryOutput withoutPrinter() {
        return new HistoryOutput(HistoryPrinter.SILENT, notes, progress, isClosed);
    }
}
