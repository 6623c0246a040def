package io.matriarch.backup.recover;

import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.ServerStartException;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.BackupGuard;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The checks before a command changes the files of an ensemble member. */
final class StoppedServer {
    private final ServerConfig config;
    private final String command;
    private final String adviceWithoutData;
    private final Consumer<String> warnings;

    StoppedServer(ServerConfig config, String command, String adviceWithoutData, Consumer<String> warnings) {
        this.config = config;
        this.command = command;
        this.adviceWithoutData = adviceWithoutData;
        this.warnings = warnings;
    }

    /**
     * Verifies that the server is stopped, and keeps it from starting until the result is closed.
     *
     * @param isDryRun if true, creates no lock file, and returns null if there is none
     */
    @Nullable
    DirectoryLocks lock(boolean isDryRun) throws RefusedException {
        List<Path> directories = List.of(config.dataDir(), config.dataLogDir());
        String objection = BackupGuard.objection(config.dataDir(), config.dataLogDir());
        if (objection != null) {
            throw new RefusedException(objection + ".");
        }
        for (Path directory : directories) {
            if (!Files.isDirectory(directory.resolve("version-2"))) {
                throw new RefusedException(directory.resolve("version-2")
                        + " is not a readable directory. Check that the disk is" + " mounted. " + adviceWithoutData);
            }
        }
        if (!isDryRun) {
            requireOwner();
        }
        requireFreePorts();
        if (isDryRun
                && !directories.stream().allMatch(directory -> Files.isWritable(directory.resolve("matriarch.lock")))) {
            return null;
        }
        try {
            return DirectoryLocks.take(config.dataDir(), config.dataLogDir(), warnings);
        } catch (ServerStartException e) {
            throw new RefusedException(
                    "Server " + config.self() + " must be stopped and its directories writable: " + e.getMessage());
        }
    }

    /** Files that root creates could not be written by the server. */
    private void requireOwner() throws RefusedException {
        Path directory = config.dataDir().resolve("version-2");
        try {
            String owner = Files.getOwner(directory).getName();
            if (System.getProperty("user.name", "").equals("root") && !owner.equals("root")) {
                throw new RefusedException(
                        directory + " belongs to " + owner + ", and the server could not use files that root creates."
                                + " Run the command as that user: sudo -u " + owner + " matriarch " + command + " ...");
            }
        } catch (IOException | UnsupportedOperationException e) {
            // The file system has no owners.
        }
    }

    /** ZooKeeper takes no lock and may have no PID file, but it listens on these ports in every role. */
    private void requireFreePorts() throws RefusedException {
        List<HostPort> addresses =
                new ArrayList<>(config.ownEntry().orElseThrow().electionAddresses());
        config.clientAddress().ifPresent(addresses::add);
        for (HostPort address : addresses) {
            // A bind also fails if the address belongs to another machine, but then it fails for every port.
            if (!canBind(address.host(), address.port()) && canBind(address.host(), 0)) {
                throw new RefusedException(
                        "Server " + config.self() + " is running: its port " + address + " is in use. Stop it first.");
            }
        }
    }

    private static boolean canBind(String host, int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
