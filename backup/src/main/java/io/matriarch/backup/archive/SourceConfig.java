package io.matriarch.backup.archive;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ToolConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves a zoo.cfg that is given in place of a data directory. */
public final class SourceConfig {
    /** Kafka calls the file zookeeper.properties, and some distributions zookeeper.conf. */
    private static final Pattern NAME = Pattern.compile(".*\\.(cfg|conf|properties)");

    private SourceConfig() {}

    public static boolean isConfig(Path argument) {
        return Files.isRegularFile(argument)
                && NAME.matcher(argument.toString()).matches();
    }

    /** Returns the client addresses of the servers that {@code argument} configures; empty if it is no such file, or has none. */
    public static List<Address> clientAddresses(Path argument, boolean isSecure) {
        try {
            return isConfig(argument) ? EnsembleMembers.readOwnClients(argument, isSecure) : List.of();
        } catch (CannotVerifyException unusable) {
            return List.of();
        }
    }

    /**
     * Returns the directories that {@code argument} configures; null if it is not a configuration file.
     *
     * @throws ArchiveException if the file is invalid, or if a directory has no version-2
     */
    public static ToolConfig.@Nullable Directories directories(Path argument) throws ArchiveException {
        if (!isConfig(argument)) {
            return null;
        }
        ToolConfig.Directories directories;
        try {
            directories = ToolConfig.directories(argument);
        } catch (ConfigException e) {
            throw new ArchiveException(String.valueOf(e.getMessage()), e);
        }
        for (Path directory : List.of(directories.dataDir(), directories.dataLogDir())) {
            Path versioned = directory.resolve("version-2");
            if (!Files.isDirectory(versioned)) {
                throw new ArchiveException(
                        argument + " refers to " + versioned.toAbsolutePath().normalize() + ", which is not a directory"
                                + (directory.isAbsolute()
                                        ? "; check that it is mounted and readable"
                                        : "; run the command in the server's working directory"));
            }
        }
        return directories;
    }
}
