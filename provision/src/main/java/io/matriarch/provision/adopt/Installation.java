package io.matriarch.provision.adopt;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The location of an installation's configuration.
 *
 * @param named the path that the user passed
 * @param zooCfg the server's configuration file, which may exist only in {@code unwritten}
 * @param unwritten the contents of the files that a container generates at startup
 * @param environment the container's environment file; null if the server does not run in a container
 */
public record Installation(
        Path named,
        Path zooCfg,
        Map<Path, String> unwritten,
        @Nullable Path environment) {
    /** Relative paths of the configuration in tarballs, Debian, Bitnami, Ansible roles and Kafka. */
    private static final List<String> PLACES = List.of(
            "zoo.cfg",
            "conf/zoo.cfg",
            "etc/zookeeper/zoo.cfg",
            "etc/zookeeper/conf/zoo.cfg",
            "zookeeper.properties",
            "config/zookeeper.properties");

    private static final int MOST_NAMED = 3;

    /** Finds the configuration in {@code directory}, which may also be the configuration file itself. */
    static Installation in(Path directory) throws NoInstallationException {
        if (!Files.exists(directory)) {
            throw new NoInstallationException(directory + " does not exist");
        }
        if (Files.isRegularFile(directory)) {
            Installation container = ofEnvironment(directory, directory);
            return container != null ? container : new Installation(directory, directory, Map.of(), null);
        }
        for (String place : PLACES) {
            Path file = directory.resolve(place);
            if (Files.isRegularFile(file)) {
                return new Installation(directory, file, Map.of(), null);
            }
        }
        for (Path file : TextFile.entries(directory)) {
            String name = file.getFileName().toString();
            Installation container =
                    name.endsWith("env") || name.equals("environment") ? ofEnvironment(directory, file) : null;
            if (container != null) {
                return container;
            }
        }
        throw new NoInstallationException(whyNone(directory));
    }

    /** Returns null if {@code file} is not a container's environment file. */
    private static @Nullable Installation ofEnvironment(Path named, Path file) throws NoInstallationException {
        ImageVariables variables = file.getFileName().toString().endsWith(".cfg") ? null : ImageVariables.in(file);
        if (variables == null) {
            return null;
        }
        if (variables.isBitnami()) {
            throw new NoInstallationException(file + " is for the Bitnami image, which generates its zoo.cfg; copy"
                    + " the configuration out of the container and run adopt on the copy: docker cp"
                    + " CONTAINER:/opt/bitnami/zookeeper/conf .");
        }
        Path zooCfg = file.toAbsolutePath().resolveSibling("zoo.cfg");
        return new Installation(named, zooCfg, variables.files(zooCfg), file);
    }

    private static String whyNone(Path directory) {
        if (Files.isDirectory(directory.resolve("version-2")) || directory.endsWith("version-2")) {
            return directory + " is a data directory; pass the directory that contains zoo.cfg, such as"
                    + " /etc/zookeeper or the conf directory of a tarball";
        }
        for (String sample : new String[] {"conf/zoo_sample.cfg", "zoo_sample.cfg"}) {
            if (Files.exists(directory.resolve(sample))) {
                return directory + " is not configured: it has " + sample + ", but no zoo.cfg; if the server uses"
                        + " another configuration file, pass that file";
            }
        }
        List<String> others = new ArrayList<>();
        for (Path file : TextFile.entries(directory)) {
            if (others.size() < MOST_NAMED && file.toString().endsWith(".cfg")) {
                others.add(file.toString());
            }
        }
        return directory + " has no zoo.cfg, conf/zoo.cfg or container environment file; "
                + (others.isEmpty()
                        ? "pass the configuration file or its directory, such as /etc/zookeeper"
                        : "if one of these is the server's configuration, pass it: " + String.join(", ", others));
    }

    public boolean isContainer() {
        return environment != null;
    }
}
