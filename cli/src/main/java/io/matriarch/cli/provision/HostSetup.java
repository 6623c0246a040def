package io.matriarch.cli.provision;

import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.option.CallerEnvironment;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
import io.matriarch.cli.provision.directory.HostNames;
import io.matriarch.cli.provision.directory.Inventory.Server;
import io.matriarch.cli.provision.directory.Inventory.Transport;
import io.matriarch.wire.text.ShellWords;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies a host's directory to that host, and runs its {@code setup} script there. */
final class HostSetup {
    /** The exit code of {@code setup} on a host without Matriarch. */
    private static final int NOT_INSTALLED = 4;

    private static final int SSH_FAILED = 255;

    /** Has no single quote, so that every login shell parses it alike. */
    private static final String UNPACK =
            "d=$(mktemp -d) || exit; trap \"rm -rf \\\"\\$d\\\"\" EXIT; trap exit HUP INT PIPE TERM;"
                    + " tar -xmof - -C \"$d\" && sh \"$d/setup\" ";

    /** The arguments of {@code setup}. */
    enum Action {
        INSTALL,
        START,
        CERTIFICATES,
        RETIRE
    }

    private final EnsembleDirectory directory;
    private final StepRunner runner;

    HostSetup(EnsembleDirectory directory, StepRunner runner) {
        this.directory = directory;
        this.runner = runner;
    }

    /** Returns whether the user copies the files. */
    boolean isManual() {
        return transport().ssh().equals(Transport.NONE);
    }

    private Transport transport() {
        return directory.inventory().transport();
    }

    /** Returns whether the action has succeeded, or was left to the user. Reports the output of the host. */
    boolean run(Server server, Action action) throws IOException, InterruptedException {
        String word = action.name().toLowerCase(Locale.ROOT);
        if (isManual()) {
            if (action != Action.INSTALL) {
                report(server, "copy " + directory.of(server) + " to this host, and run ./setup " + word + " in it");
            }
            return true;
        }
        int exitCode = execute(server, word, "");
        if (exitCode == NOT_INSTALLED) {
            String packing = packing();
            if (packing == null) {
                report(
                        server,
                        "Matriarch is not installed. Name the tarball or the Debian package with --package FILE");
                return false;
            }
            exitCode = execute(server, word, packing);
        }
        if (exitCode == SSH_FAILED) {
            report(
                    server,
                    "cannot log in. Use --ssh for another user or key, or --ssh none to copy the files yourself.");
        }
        return exitCode == 0;
    }

    /** Returns a command that puts the software into the directory {@code $work}; null if there is none to send. */
    private @Nullable String packing() {
        String software = transport().software();
        if (software != null && Files.isReadable(Path.of(software))) {
            return "cp " + ShellWords.quoted(software) + " \"$work\"/matriarch"
                    + (software.endsWith(".deb") ? ".deb" : ".tar.gz");
        }
        Path home = software == null ? ownTarball() : null;
        if (home == null) {
            return null;
        }
        // Leaves out this machine's configuration, data and class archives.
        List<String> words = new ArrayList<>(List.of("-C", home.toString()));
        Stream.of("bin", "lib/matriarch.jar", "libexec", "systemd", "docs", "monitoring", "licenses", "LICENSE")
                .filter(name -> Files.exists(home.resolve(name)))
                .forEach(name -> words.add("./" + name));
        return "tar -czf \"$work\"/matriarch.tar.gz " + ShellWords.line(words);
    }

    /** Returns the unpacked tarball from which this command runs; null in a clone or the Debian package. */
    static @Nullable Path ownTarball() {
        try {
            Path jar = Path.of(HostSetup.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path home = jar.resolveSibling("..").normalize();
            return Files.exists(home.resolve("systemd/matriarch.service")) ? home : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    private int execute(Server server, String action, String packing) throws IOException, InterruptedException {
        String shell = HostNames.isLoopback(server.host())
                ? "sh -c"
                : transport().ssh() + " " + ShellWords.quoted(server.host());
        String script = "set -e; work=$(mktemp -d); trap 'rm -rf \"$work\"' EXIT; trap exit HUP INT TERM\n" + packing
                + "\ntar -cf - -C " + ShellWords.quoted(directory.of(server).toAbsolutePath()) + " . -C \"$work\" . | "
                + shell + " " + ShellWords.quoted("sh -c '" + UNPACK + action + " deployed'");
        Process process = CallerEnvironment.restore(new ProcessBuilder("sh", "-c", script))
                .redirectErrorStream(true)
                .start();
        Thread relay = new Thread(() -> relay(server, process), "setup-output");
        relay.setDaemon(true);
        relay.start();
        try {
            if (!process.waitFor(runner.leftMillis(), TimeUnit.MILLISECONDS)) {
                report(server, "the setup did not finish within --wait");
                return 1;
            }
            // An ssh control master can keep the pipe open.
            relay.join(1_000);
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private void relay(Server server, Process process) {
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(line -> report(server, line));
        } catch (IOException | UncheckedIOException e) {
            // The process was stopped, which its caller reports.
        }
    }

    private void report(Server server, String line) {
        runner.report(server.host() + ": " + line);
    }
}
