package io.matriarch.provision.directory;

import io.matriarch.admin.connection.Address;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Derives the files of the backup's host. A host's directory stays until {@code deploy} has stopped the backup there. */
public final class BackupFiles {
    static final String DIRECTORY = "backup-hosts";
    private static final String COMMAND = "run";
    private static final List<String> CONTEXT =
            List.of(ClientFiles.TRUST, ClientFiles.KEY, ClientFiles.QUORUM_KEY, ClientFiles.CONTEXT);

    /** The files that the running backup uses. */
    public static final List<String> INSTALLED =
            Stream.concat(CONTEXT.stream(), Stream.of(COMMAND)).toList();

    /** Exists from {@code deploy --from-backup} until the backup has accepted the restored servers. */
    public static final String ALLOW_RESTORED = "allow-restored";

    /** The line of setup.sh that follows its functions. */
    private static final String END_OF_FUNCTIONS = "# backup.sh replaces the rest of this file.\n";

    private BackupFiles() {}

    /** Returns the directory of each host that has or had the backup. */
    public static List<Path> all(EnsembleDirectory directory) throws IOException {
        Path parent = directory.root().resolve(DIRECTORY);
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> hosts = Files.list(parent)) {
            return hosts.filter(host -> Files.exists(host.resolve("setup")))
                    .sorted()
                    .toList();
        }
    }

    /** Writes the files, and returns their directory. */
    public static Path write(EnsembleDirectory directory, BackupHost backup) throws IOException {
        Path files = directory.root().resolve(DIRECTORY).resolve(backup.host());
        for (String name : CONTEXT) {
            String text = PrivateFiles.readIfPresent(directory.backup().resolve(name));
            if (text != null) {
                PrivateFiles.write(files.resolve(name), text);
            }
        }
        Blueprint blueprint = directory.inventory().blueprint();
        boolean isSystem = blueprint.prefix() == null;
        String prefix = isSystem ? "" : blueprint.prefixOn(backup.host()) + "/backup";
        String conf = isSystem ? "/etc/matriarch-backup" : prefix + "/conf";
        String home = isSystem ? "/opt/matriarch-backup" : prefix + "/matriarch";
        String data = Objects.requireNonNullElse(
                backup.directory(), isSystem ? "/var/lib/matriarch-backup" : prefix + "/data");
        List<String> command =
                new ArrayList<>(List.of(home + "/bin/matriarch", "backup", "--context", conf, "--to", data));
        if (backup.retain() != null) {
            command.add("--retain=" + backup.retain());
        }
        PrivateFiles.write(files.resolve(COMMAND), runScript(blueprint, backup, command));
        PrivateFiles.write(files.resolve("ensemble"), blueprint.id() + "\n");
        String variables = "ensemble=%s\nport=%d\nprefix=%s\nconf=%s\ndata=%s"
                .formatted(
                        ShellWords.quoted(blueprint.id()),
                        backup.metricsPort(),
                        ShellWords.quoted(prefix),
                        ShellWords.quoted(conf),
                        ShellWords.quoted(data));
        String server = resource("setup.sh");
        String functions = server.substring(server.indexOf("\nset -eu\n"), server.indexOf(END_OF_FUNCTIONS));
        PrivateFiles.write(
                files.resolve("setup"),
                "#!/bin/sh\n# Runs the ensemble's backup on this host: ./setup [start|certificates|retire]"
                        + functions.replaceFirst("(?m)^ensemble=.*", Matcher.quoteReplacement(variables))
                        + resource("backup.sh"));
        Files.setPosixFilePermissions(files.resolve("setup"), PosixFilePermissions.fromString("rwx------"));
        return files;
    }

    /** The backup holds the same tree as a server, so it gets the servers' heap and their limit for a znode. */
    private static String runScript(Blueprint blueprint, BackupHost backup, List<String> command) {
        String heap = Objects.requireNonNullElse(blueprint.heap(), "1000").replaceFirst("\\d$", "$0m");
        List<String> options = new ArrayList<>(List.of("-Xmx" + heap));
        blueprint.jvmOptions().stream()
                .filter(option -> option.startsWith("-Djute."))
                .forEach(options::add);
        String metrics = new Address(
                        HostNames.isLoopback(backup.host()) ? backup.host() : "0.0.0.0", backup.metricsPort())
                .toString();
        return """
                # To change this file, edit ensemble.json, and run "matriarch deploy". With the argument "once", it takes one backup.
                export JVMFLAGS="%s ${JVMFLAGS:-}"
                if [ "${1:-}" = once ]; then shift; else set -- --follow --metrics %s; fi
                exec %s "$@"
                """.formatted(String.join(" ", options), ShellWords.quoted(metrics), ShellWords.line(command));
    }

    private static String resource(String name) throws IOException {
        try (InputStream script = Objects.requireNonNull(BackupFiles.class.getResourceAsStream(name))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
