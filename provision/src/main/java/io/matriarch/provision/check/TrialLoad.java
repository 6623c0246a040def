package io.matriarch.provision.check;

import io.matriarch.server.DryStart;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.disk.ObservedLoader;
import io.matriarch.server.internal.host.MisplacedData;
import io.matriarch.server.internal.host.StartupException;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The result of loading the database with the server's startup code.
 *
 * @param cause the restriction that prevents startup; null if there is none or it is unknown
 * @param tree null if the database was not loaded
 * @param unchecked why the load has no result; null if it has one
 */
public record TrialLoad(
        DryStart start,
        @Nullable Restriction cause,
        @Nullable TreeFacts tree,
        @Nullable String unchecked) {
    private static final long MAX_IN_PROCESS_BYTES = 16L << 20;
    private static final int MAX_ATTEMPTS = 3;

    private static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Loads a small database in this process, and any other in a process that has the server's heap. */
    static TrialLoad of(ConfigSource source, ServerConfig config, ServerHeap heap, LongConsumer progress) {
        long mostBytes = Math.min(
                MAX_IN_PROCESS_BYTES,
                Math.min(heap.loadBytes(), Runtime.getRuntime().maxMemory()) / 8);
        try {
            return inThisProcess(config, (records, heapBytes) -> {
                if (heapBytes > mostBytes) {
                    throw new TooLargeException();
                }
            });
        } catch (TooLargeException e) {
            return LoadProcess.run(source, heap, progress);
        }
    }

    /** Repeats a failed load if a running server has purged or added files in the meantime. */
    static TrialLoad inThisProcess(ServerConfig config, ObservedLoader.Observer observer) {
        for (int attempt = 1; ; attempt++) {
            List<StoredFile> before = filesOf(config);
            ObservedLoader loader = new ObservedLoader(config, observer);
            DryStart start = DryStart.of(config, loader);
            if (start.refusal() == null) {
                return new TrialLoad(
                        start, null, TreeFacts.of(config, loader.recovered().tree()), null);
            }
            if (attempt == MAX_ATTEMPTS || before.equals(filesOf(config))) {
                return new TrialLoad(start, causeOf(start, config), null, null);
            }
        }
    }

    static TrialLoad failed(@Nullable Restriction cause, String reason, int exitCode) {
        return new TrialLoad(new DryStart(reason, exitCode, List.of(), null), cause, null, null);
    }

    static TrialLoad unknown(String reason) {
        return new TrialLoad(new DryStart(null, 0, List.of(), null), null, null, reason);
    }

    /** Whether the server has any transaction. Without one, it may still receive a tree of any size. */
    boolean hasData() {
        DryStart.Database database = start.database();
        return database != null && database.isTrusted() && !database.last().equals(Zxid.ZERO.toString());
    }

    private static List<StoredFile> filesOf(ServerConfig config) {
        FileSystem disk = new RealFileSystem();
        try {
            List<StoredFile> files = new ArrayList<>(
                    StoredFile.snapshotsIn(disk, config.dataDir().toString()));
            files.addAll(StoredFile.logsIn(disk, config.dataLogDir().toString()));
            return List.copyOf(files);
        } catch (IOException reportedByTheLoad) {
            return List.of();
        }
    }

    private static Restriction causeOf(DryStart start, ServerConfig config) {
        try {
            MisplacedData.check(config);
        } catch (StartupException e) {
            return Restriction.MISPLACED_DATA;
        }
        if (start.exitCode() == StopReason.EXIT_INVALID) {
            return Restriction.SECURITY_SETUP;
        }
        // Storage cannot tell a deliberate change from a loss. It names these steps when one of them would accept the
        // change.
        String reason = String.valueOf(start.refusal());
        return reason.contains("accept the rollback") || reason.contains("named initialize")
                ? Restriction.REPLACED_FILES
                : Restriction.DAMAGED_HISTORY;
    }
}
