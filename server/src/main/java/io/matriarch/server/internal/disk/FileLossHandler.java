package io.matriarch.server.internal.disk;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.metrics.DiskMetrics;
import io.matriarch.storage.FileLoss;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's part in the repair of data files that were removed or replaced: directories, locks, warnings and metrics (DISK-15). */
public final class FileLossHandler implements FileLoss.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(FileLossHandler.class);
    private static final int MAX_NAMED = 10;

    private final ServerId self;
    private final StartupDirectories directories;
    private final Runnable renewLocks;
    private final DiskMetrics metrics;

    /** Creates the handler. {@code renewLocks} throws {@link StorageException} if another server has taken a directory. */
    public FileLossHandler(FileSystem files, ServerConfig config, Runnable renewLocks, DiskMetrics metrics) {
        this.self = config.self();
        this.renewLocks = renewLocks;
        this.metrics = metrics;
        try {
            this.directories = new StartupDirectories(files, config);
        } catch (IOException e) {
            throw new StorageException("cannot read the data directories: " + e, e);
        }
    }

    @Override
    public void reclaimDirectories() throws IOException {
        directories.recreate();
        renewLocks.run();
    }

    @Override
    public void report(FileLoss loss) {
        metrics.filesLost();
        warn(loss.rewritten(), "The server has rewritten them, and keeps any replacement as aside.NAME");
        warn(loss.unrecoverable(), "The server cannot rewrite them, and will write a new snapshot instead");
    }

    private void warn(List<String> paths, String outcome) {
        if (!paths.isEmpty()) {
            LOG.warn(
                    "server {}: data files were removed or replaced while in use: {}{}. {}. Find the program that did"
                            + " this. To free disk space, use 'matriarch purge'. To change files, stop the server first",
                    self,
                    String.join(", ", paths.subList(0, Math.min(MAX_NAMED, paths.size()))),
                    paths.size() > MAX_NAMED ? " and " + (paths.size() - MAX_NAMED) + " more" : "",
                    outcome);
        }
    }
}
