package io.matriarch.cli.adopt;

import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Predicts the file access of the server's user when another user, usually root, runs {@code adopt}. The prediction ignores file ACLs and
 * groups from a directory service, so it causes only a warning.
 */
record ServerUser(String name, Set<String> groups) {
    private static final int MAX_LISTED = 3;

    /** Returns a warning if the user {@code name} lacks a permission that the server needs. */
    static Optional<String> warning(String name, ServerConfig config) {
        if (name.isEmpty() || name.equals("root") || name.equals(System.getProperty("user.name"))) {
            return Optional.empty();
        }
        ServerUser user = new ServerUser(name, groupsOf(name));
        List<String> denied = new ArrayList<>(user.deniedIn(config.dataDir()));
        denied.addAll(user.deniedIn(config.dataLogDir()));
        config.configFile().ifPresent(file -> {
            user.require(file, "r", denied);
            Path directory = file.toAbsolutePath().getParent();
            if (directory != null && config.isReconfigEnabled() && !config.isStandalone()) {
                user.require(directory, "wx", denied);
            }
        });
        List<String> listed = denied.stream().distinct().limit(MAX_LISTED).toList();
        return listed.isEmpty()
                ? Optional.empty()
                : Optional.of("the server may not start, because user " + name + " lacks " + String.join(", ", listed)
                        + "; change the owner or the mode, and run adopt as " + name + " to confirm");
    }

    /** Returns the missing permissions in a data directory, each followed by its path. */
    List<String> deniedIn(Path directory) {
        List<String> denied = new ArrayList<>();
        Path versioned = directory.toAbsolutePath().resolve("version-2");
        String needed = "rwx";
        for (Path at = versioned; at != null; at = at.getParent()) {
            if (Files.exists(at)) {
                require(at, needed, denied);
                needed = "x";
            }
        }
        require(directory.resolve("myid"), "r", denied);
        require(directory.resolve("matriarch.lock"), "w", denied);
        TextFile.entries(versioned).stream().filter(Files::isRegularFile).forEach(file -> require(file, "r", denied));
        return denied;
    }

    private void require(Path path, String needed, List<String> denied) {
        PosixFileAttributes file;
        try {
            file = Files.readAttributes(path, PosixFileAttributes.class);
        } catch (IOException | UnsupportedOperationException noMode) {
            return;
        }
        int from = file.owner().getName().equals(name)
                ? 0
                : groups.contains(file.group().getName()) ? 3 : 6;
        String granted = PosixFilePermissions.toString(file.permissions()).substring(from, from + 3);
        if (needed.chars().anyMatch(letter -> granted.indexOf(letter) < 0)) {
            denied.add("permission '" + needed + "' for " + path);
        }
    }

    private static Set<String> groupsOf(String name) {
        List<String> primary = rows("/etc/passwd")
                .filter(user -> user[0].equals(name))
                .map(user -> user[3])
                .toList();
        Set<String> groups = new HashSet<>(primary);
        rows("/etc/group")
                .filter(group -> primary.contains(group[2])
                        || List.of(group[3].split(",", -1)).contains(name))
                .forEach(group -> groups.add(group[0]));
        return groups;
    }

    private static Stream<String[]> rows(String file) {
        try {
            return Files.readAllLines(Path.of(file)).stream()
                    .map(line -> line.split(":", -1))
                    .filter(row -> row.length >= 4);
        } catch (IOException unreadable) {
            return Stream.empty();
        }
    }
}
