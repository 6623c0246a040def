package io.matriarch.provision.host;

import io.matriarch.admin.context.CallerEnvironment;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.directory.HostNames;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.wire.text.ShellWords;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Copies a host's files to that host with the directory's login command, and runs their {@code setup} script there. */
public final class SshHostAccess implements HostAccess {
    /** The exit code of {@code setup} on a host without Matriarch. */
    private static final int NOT_INSTALLED = 4;

    private static final int SSH_FAILED = 255;
    private static final int TIMED_OUT = -1;

    /** A host must get its former state back even if the command has used up its time. */
    private static final long ROLLBACK_MILLIS = 180_000;

    /** Has no single quote, so that every login shell parses it alike. */
    private static final String UNPACK =
            "d=$(mktemp -d) || exit; trap \"rm -rf \\\"\\$d\\\"\" EXIT; trap exit HUP INT PIPE TERM;"
                    + " cd \"$d\" && tar -xmof - && sh ./setup ";

    private final EnsembleDirectory directory;
    private final StepRunner runner;

    public SshHostAccess(EnsembleDirectory directory, StepRunner runner) {
        this.directory = directory;
        this.runner = runner;
    }

    @Override
    public Optional<HostState> inspect(String host, Path files) throws IOException, InterruptedException {
        List<String> lines = new CopyOnWriteArrayList<>();
        String script = ShellWords.quoted(files.toAbsolutePath().resolve("setup"));
        int exitCode = execute(host, "cp " + script + " \"$work\"", "inspect", runner.leftMillis(), line -> {
            if (line.startsWith(HostState.PREFIX)) {
                lines.add(line);
            } else {
                report(host, line);
            }
        });
        return Optional.of(HostState.parse(lines))
                .filter(state -> exitCode == 0 && state.facts().containsKey("end"));
    }

    @Override
    public Outcome run(String host, Path files, Action action, Extras extras) throws IOException, InterruptedException {
        String word = action.word();
        Software software = Software.of(transport());
        String packing = copying(files) + (extras.directory() == null ? "" : copying(extras.directory()));
        long limitMillis = action == Action.ROLLBACK ? ROLLBACK_MILLIS : runner.leftMillis();
        int exitCode = extras.hasSoftware()
                ? NOT_INSTALLED
                : execute(host, packing, word, limitMillis, line -> report(host, line));
        if (exitCode == NOT_INSTALLED && software == null) {
            report(host, "Matriarch is not installed. Name the tarball or the Debian package with --package FILE");
            return Outcome.NOT_DONE;
        } else if (exitCode == NOT_INSTALLED && software != null) {
            exitCode =
                    execute(host, packing + software.packing(), word, runner.leftMillis(), line -> report(host, line));
        }
        return switch (exitCode) {
            case 0 -> Outcome.DONE;
            case SSH_FAILED, TIMED_OUT -> Outcome.UNKNOWN;
            default -> Outcome.PARTLY_DONE;
        };
    }

    @Override
    public @Nullable Offer offer() throws IOException, InterruptedException {
        Software software = Software.of(transport());
        Build build = software == null ? null : software.build();
        return software == null || build == null ? null : new Offer(build, software.isDebianPackage());
    }

    private Inventory.Transport transport() {
        return directory.inventory().transport();
    }

    private static String copying(Path files) {
        return "cp -RL " + ShellWords.quoted(files.toAbsolutePath()) + "/. \"$work\"\n";
    }

    /** {@code packing} is a script that fills the directory {@code $work}. */
    private int execute(String host, String packing, String action, long limitMillis, Consumer<String> output)
            throws IOException, InterruptedException {
        String shell = HostNames.isLoopback(host) ? "sh -c" : transport().ssh() + " " + ShellWords.quoted(host);
        String script = "set -e; work=$(mktemp -d); trap 'rm -rf \"$work\"' EXIT; trap exit HUP INT TERM\n" + packing
                + "\n(cd \"$work\" && tar -cf - ./*) | " + shell + " "
                + ShellWords.quoted("sh -c '" + UNPACK + action + " deployed'");
        Process process = CallerEnvironment.restore(new ProcessBuilder("sh", "-c", script))
                .redirectErrorStream(true)
                .start();
        Thread relay = Thread.ofPlatform().name("host-setup").daemon().start(() -> relay(process, output));
        try {
            if (!process.waitFor(limitMillis, TimeUnit.MILLISECONDS)) {
                report(host, "the setup did not finish within --wait");
                return TIMED_OUT;
            }
            // An ssh control master can keep the pipe open.
            relay.join(1_000);
            if (process.exitValue() == SSH_FAILED) {
                report(
                        host,
                        "cannot log in, or the connection was lost. Use --ssh for another user or key,"
                                + " or --ssh none to copy the files yourself.");
            }
            return process.exitValue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    private static void relay(Process process, Consumer<String> output) {
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(output);
        } catch (IOException | UncheckedIOException e) {
            // The process was stopped, which its caller reports.
        }
    }

    private void report(String host, String line) {
        runner.report(host + ": " + line);
    }
}
