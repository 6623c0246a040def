package io.matriarch.harness.ensemble;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server implementation. Both read the same {@code zoo.cfg}. */
public enum Flavor {
    /** Matriarch, started with {@code bin/matriarch server CONF}. The launcher execs the JVM. */
    MATRIARCH("Matriarch") {
        @Override
        List<String> command(Path configFile, Path directory, Optional<Path> release, List<String> jvmFlags) {
            return List.of(release.orElseGet(Installation::launcher).toString(), "server", configFile.toString());
        }

        @Override
        Map<String, String> environment(List<String> jvmFlags) {
            Map<String, String> environment = new HashMap<>(Map.of("JAVA_HOME", System.getProperty("java.home")));
            for (String flag : jvmFlags) {
                // The launcher splits JVMFLAGS at spaces, as ZooKeeper's scripts do. The JVM's own variable supports
                // quotes.
                boolean needsQuotes = flag.chars().anyMatch(Character::isWhitespace);
                environment.merge(
                        needsQuotes ? "JDK_JAVA_OPTIONS" : "JVMFLAGS",
                        needsQuotes ? '"' + flag + '"' : flag,
                        (before, next) -> before + " " + next);
            }
            return environment;
        }
    },

    /** Apache ZooKeeper on a separate class path. The default release is the one that the build copied. */
    APACHE("Apache ZooKeeper") {
        @Override
        List<String> command(Path configFile, Path directory, Optional<Path> release, List<String> jvmFlags) {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(jvmFlags);
            command.add("-Dlogback.configurationFile=" + directory.resolve(ServerProcess.LOGBACK_FILE));
            // Releases before 3.8 log through reload4j, the successor of log4j 1.2.
            command.add("-Dlog4j.configuration="
                    + directory.resolve(ServerProcess.LOG4J_FILE).toUri());
            command.add("-Dzookeeper.jmx.log4j.disable=true");
            command.add("-cp");
            command.add(
                    release.orElseGet(Installation::apacheLibrary).resolve("*").toString());
            command.add("org.apache.zookeeper.server.quorum.QuorumPeerMain");
            command.add(configFile.toString());
            return command;
        }

        @Override
        Map<String, String> environment(List<String> jvmFlags) {
            return Map.of();
        }
    };

    private final String label;

    Flavor(String label) {
        this.label = label;
    }

    /** The name to print. */
    public String label() {
        return label;
    }

    /** Returns the command line. {@code release} replaces the default launcher of Matriarch, or the default jars of ZooKeeper. */
    abstract List<String> command(Path configFile, Path directory, Optional<Path> release, List<String> jvmFlags);

    abstract Map<String, String> environment(List<String> jvmFlags);
}
