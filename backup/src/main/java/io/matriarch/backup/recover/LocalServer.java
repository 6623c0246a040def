package io.matriarch.backup.recover;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.CoreSetup;
import io.matriarch.storage.ConfigurationFiles;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of the stopped server that is being recovered.
 *
 * <p>The database must change before the membership. A server that started in between with the old database as the only member would serve
 * in an epoch that the lost majority may have used. With the new database and the old membership, it only waits for a quorum.
 */
final class LocalServer {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long SNAPSHOT_ID = 1;

    private final ServerConfig config;
    private final FileSystem files;
    private final Consumer<String> warnings;
    private final Path zooCfg;
    private final Configuration members;
    private final ConfigurationFiles configurationFiles;

    LocalServer(ServerConfig config, Path zooCfg, FileSystem volume, Consumer<String> warnings) {
        this.files = new TolerantFileSystem(volume, warnings);
        this.warnings = warnings;
        this.config = config;
        this.zooCfg = zooCfg.toAbsolutePath();
        this.members = CoreSetup.configuration(config);
        this.configurationFiles = new ConfigurationFiles(files, realPath().toString(), config.self());
    }

    /** Follows symbolic links, so that a link stays a link. With reconfiguration, the server keeps its files next to the link. */
    private Path realPath() {
        try {
            return config.isReconfigEnabled() ? zooCfg : zooCfg.toRealPath();
        } catch (IOException e) {
            return zooCfg;
        }
    }

    ServerConfig config() {
        return config;
    }

    Path zooCfg() {
        return zooCfg;
    }

    /** Returns the membership before the recovery. */
    Configuration members() {
        return members;
    }

    /** Reads the quorum rules with which the server would start. A pending configuration that is unreadable only causes a warning. */
    Membership readMembership() {
        Configuration pending = null;
        try {
            pending = config.isReconfigEnabled() ? configurationFiles.readNext() : null;
        } catch (StorageException e) {
            warnings.accept("the members of an unfinished reconfiguration are unknown: " + e.getMessage());
        }
        return Membership.of(config.self(), members, pending == null ? members : pending);
    }

    /** Returns this server as the only member, which is a participant even if it was an observer. */
    Member asOnlyMember() {
        return asParticipant(Objects.requireNonNull(members.member(config.self())));
    }

    static Member asParticipant(Member member) {
        return new Member(member.sid(), true, member.addresses(), member.client(), member.secureClient());
    }

    /** Whether a reconfiguration was in progress, so that other quorums may have existed. */
    boolean hasPendingMembers() {
        return Files.exists(Path.of(zooCfg + ".dynamic.next"));
    }

    boolean isConfigWritable() {
        Path real = realPath();
        return Files.isWritable(real) && Files.isWritable(real.getParent());
    }

    /** See {@link StoppedServer#lock}. */
    @Nullable
    DirectoryLocks lock(boolean isDryRun) throws RefusedException {
        String advice = "If the data is gone, recover another survivor or restore a backup.";
        return new StoppedServer(config, "recover", advice, warnings).lock(isDryRun);
    }

    /**
     * Replaces the history with one snapshot in {@code epoch}, without sessions and under a new ensemble ID.
     *
     * @return the directories with the copy of the old history, or null if an earlier run has made that copy
     * @throws StorageException if the disk fails
     */
    @Nullable
    String recoverDatabase(long epoch) {
        DatabaseLoader loader = new DatabaseLoader(config.replication().isDigesting());
        StorageLane lane = StorageLane.open(files, StoredSurvivors.options(config), loader);
        try {
            DataTree tree = loader.recovered().tree();
            Zxid zxid = Zxid.ofRestored(epoch);
            long now = System.currentTimeMillis();
            RestoredTree.expireSessions(tree);
            RestoredTree.mark(tree, zxid, now);
            tree.setConfig(Configuration.of(0, List.of(asOnlyMember()), null).text(), 0, now);
            try (FrozenTree view = tree.freeze()) {
                for (SnapshotPiece piece = view.next(PIECE_BYTES); piece != null; piece = view.next(PIECE_BYTES)) {
                    lane.writeSnapshot(new Effect.WriteSnapshot(SNAPSHOT_ID, zxid, piece));
                }
            }
            return lane.installRecovered(SNAPSHOT_ID, EnsembleId.ofRecovery(epoch, new SecureRandom().nextInt()));
        } finally {
            lane.close();
        }
    }

    /** Makes this server the only member in zoo.cfg, and returns the path of the copy of the old file. */
    String recoverMembership() throws IOException {
        return configurationFiles.keepOnly(asOnlyMember());
    }
}
