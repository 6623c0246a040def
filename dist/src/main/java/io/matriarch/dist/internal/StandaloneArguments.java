package io.matriarch.dist.internal;

import io.matriarch.keys.internal.FileLimit;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.slf4j.LoggerFactory;

/** Interprets the arguments of ZooKeeperServerMain: {@code configfile | port datadir [ticktime] [maxcnxns]}. */
public final class StandaloneArguments {
    private StandaloneArguments() {}

    /**
     * Returns the zoo.cfg of the standalone server that the arguments describe.
     *
     * @throws IllegalArgumentException if the arguments have neither form
     */
    public static Path configFile(String[] arguments) throws IOException, QuorumPeerConfig.ConfigException {
        ServerConfig config = new ServerConfig();
        if (arguments.length != 1) {
            config.parse(arguments);
            return new TranslatedConfig(config).write();
        } else if (listsMembers(Path.of(arguments[0]))) {
            // Compat: this server has never been a member. Joining the ensemble could replace its data.
            LoggerFactory.getLogger(StandaloneArguments.class)
                    .warn(
                            "{}: ZooKeeperServerMain runs a standalone server and ignores the server lines; start"
                                    + " QuorumPeerMain to join the ensemble",
                            arguments[0]);
            config.parse(arguments[0]);
            return TranslatedConfig.ofFile(config).write();
        }
        return Path.of(arguments[0]);
    }

    private static boolean listsMembers(Path file) {
        Properties settings = new Properties();
        try {
            settings.load(new ByteArrayInputStream(FileLimit.SETTINGS.read(file)));
        } catch (IOException | IllegalArgumentException e) {
            // The server reports the problem when it reads the file.
            return false;
        }
        return settings.stringPropertyNames().stream()
                .anyMatch(key -> key.startsWith("server.") || key.equals("dynamicConfigFile"));
    }
}
