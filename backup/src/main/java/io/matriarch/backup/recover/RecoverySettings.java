package io.matriarch.backup.recover;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.recover.StoredSurvivors.Location;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings of one recovery.
 *
 * @param config the configuration in {@code zooCfg}, which is that of the server to recover
 * @param stored the data of other survivors
 * @param running the client addresses of other survivors, in addition to the configured members
 * @param seenEpoch the highest epoch that a client has seen; 0 if it is unknown
 * @param isForced whether to recover although another survivor is newer or cannot be compared
 * @param skipsWait whether to omit the wait for old leases
 * @param isConfirmed false for a dry run
 */
public record RecoverySettings(
        Path zooCfg,
        ServerConfig config,
        List<Location> stored,
        List<Address> running,
        Network network,
        SuggestedCommands commands,
        long seenEpoch,
        boolean isForced,
        boolean skipsWait,
        boolean isConfirmed) {}
