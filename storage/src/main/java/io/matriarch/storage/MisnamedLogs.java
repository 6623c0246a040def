package io.matriarch.storage;

import io.matriarch.storage.LogReader.LogRecord;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds transactions in logs whose name has a suffix, such as the output of {@code zkTxnLogToolkit.sh --chop}. ZooKeeper reads those. */
final class MisnamedLogs {
    private static final Pattern SUFFIXED = Pattern.compile("(log\\.\\p{XDigit}+)\\..*");

    private MisnamedLogs() {}

    /** Returns the advice for a misnamed log that stands in for its original and has a record after {@code last}; null if there is none. */
    static @Nullable String remedy(FileSystem files, DataDirLayout layout, Zxid last) throws IOException {
        List<String> names = files.list(layout.logDirectory());
        for (String name : names) {
            Matcher suffixed = SUFFIXED.matcher(name);
            String path = layout.logDirectory() + "/" + name;
            if (suffixed.matches() && !names.contains(suffixed.group(1)) && continues(files, path, last)) {
                return path + " has later transactions, but an invalid log file name. Rename it to " + suffixed.group(1)
                        + " to use them, or move it out of the directory to discard them";
            }
        }
        return null;
    }

    private static boolean continues(FileSystem files, String path, Zxid last) throws IOException {
        try (LogReader reader = LogReader.open(files, path)) {
            for (LogRecord record = reader.next(); record != null; record = reader.next()) {
                if (record.entry().zxid().isAfter(last)) {
                    return true;
                }
            }
            return false;
        }
    }
}
