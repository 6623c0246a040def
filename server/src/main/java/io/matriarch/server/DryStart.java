package io.matriarch.server;

import io.matriarch.core.port.Recovered;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.disk.ObservedLoader;
import io.matriarch.server.internal.disk.OversizedZnodes;
import io.matriarch.server.internal.disk.StableLogFileSystem;
import io.matriarch.server.internal.disk.StorageSetup;
import io.matriarch.server.internal.host.CoreSetup;
import io.matriarch.server.internal.host.MisplacedData;
import io.matriarch.server.internal.host.StartupException;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.server.internal.host.TlsKeys;
import io.matriarch.server.internal.host.TlsMonitor;
import io.matriarch.server.tls.PeerAuthorization;
import io.matriarch.storage.ConfigurationFiles;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.OverlayFileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a dry run of the server's startup, up to the point where it would open its ports. The dry run loads the certificates and
 * the whole database with the real startup code. Repairs and new files stay in memory, so it changes no file and is safe while a server is
 * running. It does not check whether ports or directories are in use.
 *
 * @param refusal why the server would not start and how to fix that, or null if it would start
 * @param exitCode the exit code of the failed start, or 0
 * @param notices the warnings that the server would log about its files, one line each
 * @param database a summary of the database, or null if it cannot be loaded
 */
public record DryStart(
        @Nullable String refusal,
        int exitCode,
        List<String> notices,
        @Nullable Database database) {
    /**
     * A summary of the loaded database.
     *
     * @param znodes the number of znodes
     * @param snapshot the zxid of the loaded snapshot, in hexadecimal
     * @param last the zxid of the last logged transaction, or of the snapshot if there is none, in hexadecimal
     * @param replayed the number of transactions replayed after the snapshot
     * @param isTrusted whether the server may vote with this data; if not, it waits for a snapshot from a leader
     */
    public record Database(int znodes, String snapshot, String last, long replayed, boolean isTrusted) {}

    /** Copies the list. */
    public DryStart {
        notices = List.copyOf(notices);
    }

    /** Performs the dry run, which takes as much time and memory as a real start. */
    public static DryStart of(ServerConfig config) {
        return of(config, new ObservedLoader(config, (records, heapBytes) -> {}));
    }

    /** Performs the dry run with a loader that the command-line tools inspect afterward. Not for applications. */
    public static DryStart of(ServerConfig config, ObservedLoader loader) {
        FileSystem files = new OverlayFileSystem(new StableLogFileSystem(new RealFileSystem()));
        try {
            MisplacedData.check(config);
            List<String> notices =
                    new ArrayList<>(new TlsMonitor(config.self(), TlsKeys.read(config)).startupWarnings());
            notices.addAll(PeerAuthorization.advisories(config));
            OversizedZnodes oversized = new OversizedZnodes(loader, config.juteMaxBuffer());
            StorageLane lane = StorageLane.open(files, StorageSetup.options(config), oversized);
            MatriarchServer.refuseLoneServerWithoutDatabase(config, lane);
            readMembers(config, files, notices);
            notices.addAll(lane.notices());
            oversized.warning(loader.recovered().tree()).ifPresent(notices::add);
            lane.close();
            return new DryStart(null, 0, notices, summary(loader.recovered()));
        } catch (StorageException e) {
            return new DryStart(String.valueOf(e.getMessage()), StopReason.EXIT_STORAGE, List.of(), null);
        } catch (StartupException e) {
            return new DryStart(String.valueOf(e.getMessage()), e.exitCode(), List.of(), null);
        } catch (ServerStartException e) {
            return new DryStart(String.valueOf(e.getMessage()), e.exitCode(), List.of(), null);
        }
    }

    private static void readMembers(ServerConfig config, FileSystem files, List<String> notices) {
        if (config.isReconfigEnabled() && !config.isStandalone()) {
            String zooCfg = config.configFile().orElseThrow().toString();
            ConfigurationFiles kept = new ConfigurationFiles(files, zooCfg, config.self());
            kept.readAgreed();
            kept.readNext();
            kept.ignoredVotersWarning(CoreSetup.configuration(config)).ifPresent(notices::add);
        }
    }

    private static Database summary(Recovered found) {
        return new Database(
                found.tree().nodeCount(),
                found.snapshotZxid().toString(),
                found.lastLogged().toString(),
                found.replayedCount(),
                found.isTrusted());
    }
}
