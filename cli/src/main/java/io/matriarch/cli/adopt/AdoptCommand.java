package io.matriarch.cli.adopt;

import io.matriarch.cli.check.CheckOptions;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.provision.adopt.Adoption;
import io.matriarch.provision.adopt.NoInstallationException;
import io.matriarch.provision.adopt.TextFile;
import io.matriarch.provision.check.Release;
import java.io.PrintWriter;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch adopt}: reports how to migrate an Apache ZooKeeper installation to Matriarch. */
@Command(
        name = "adopt",
        mixinStandardHelpOptions = true,
        description = {
            "Inspect an Apache ZooKeeper installation and print the steps to migrate it to Matriarch.%n",
            "DIR is a directory that contains zoo.cfg or conf/zoo.cfg (an unpacked tarball, /etc/zookeeper), or the"
                    + " environment file for the official ZooKeeper image. JVM options are read from the running"
                    + " process, or else from java.env, zookeeper-env.sh, /etc/default/zookeeper and the systemd"
                    + " unit. The start command is tried as the server's user, without opening a port, and its settings are"
                    + " compared with those of the running ZooKeeper. The trial loads the whole database, which takes as much time and memory as starting a"
                    + " server. It tests the data, the server's heap and the volume against the limits that ZooKeeper lacks."
                    + " It changes no files, so ZooKeeper can keep running.%n",
            "For an ensemble, it prints four steps, each with its rollback: follow the transactions, serve reads as an"
                    + " observer, vote, and migrate all servers. Take the first three on one server.%n",
            "Run it on each server, as the user who owns the data or as root. Exit codes: 0 ready to migrate, 1 a"
                    + " problem blocks the migration, 2 a check could not be made or no installation was found.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch adopt /opt/zookeeper",
            "  matriarch adopt --json /etc/zookeeper",
            "%nContainers:",
            "DIR can be /opt/bitnami/zookeeper, or a directory with the official image's environment file"
                    + " and the volumes data and datalog. For a container, the command only checks the files."
                    + " Pass --release, because it cannot see the image's jars.",
            "%nTrial start:",
            "The migration is blocked if the trial start fails, or if its settings differ from those of the"
                    + " running ZooKeeper. That includes settings that ZooKeeper ignores, such as"
                    + " -Dzookeeper.sslQuorum, or enforceQuota before 3.7. The trial leaves out JMX, agents, log files"
                    + " and a systemd unit's sandbox.",
            "%nThe trial executes zookeeper-env.sh and java.env, as zkServer.sh status does. Run as root,"
                    + " adopt first switches to the server's user with setpriv. If that user is root or the server is"
                    + " stopped, it refuses scripts and libraries that another user can change. It cannot check the"
                    + " files that those scripts call in turn.",
            "%nResults:",
            "adopt and server --check print no passwords. They test the volume with temporary files in the"
                    + " data directories. With --full, both list one of these results for each limit that ZooKeeper"
                    + " lacks:",
            "- refused: The server would not start. Both commands fail.",
            "- exceeded: The server would start, but reject work that ZooKeeper accepts. adopt fails, and"
                    + " server --check warns.",
            "- warning: The limit is 80 percent used, or may affect some clients.",
            "- unknown: The result depends on clients or other servers, or the test could not run. If the database"
                    + " or the volume could not be tested, or a server in --servers could not be queried, both commands exit with 2.",
            "- passed: The present configuration and data are within the limit.",
            "%nIn JSON, each element of limits has id, status, used, limit and details. Sizes are in bytes.",
            "%nThe report names the heap that it assumes, and --heap tests another size. With --servers,"
                    + " the commands also compare the connections, watches, ephemeral znodes, releases, and longest"
                    + " fsync or JVM pause of those servers with the limits. All but connections and releases require"
                    + " mntr in 4lw.commands.whitelist."
        })
public final class AdoptCommand implements Callable<Integer> {
    private final Path root;
    private final @Nullable Path script;
    private final @Nullable Path launcher;
    private final boolean needsTrial;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "DIR", description = "The configuration file, or the directory that contains it.")
    private Path directory = Path.of("");

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean isJson;

    @Option(
            names = "--release",
            paramLabel = "VERSION",
            description =
                    "ZooKeeper's release, such as 3.10.0, whose defaults are carried over (default: that of its jar).")
    private @Nullable String release;

    @Mixin
    private CheckOptions options = new CheckOptions();

    @Mixin
    private ConnectionOptions connection = CheckOptions.connection();

    /** Creates a command that inspects this machine. */
    public AdoptCommand() {
        this(Path.of("/"), ownScript(), ownLauncher(), true);
    }

    /** Creates a command that checks only the files, with system files under {@code root}. {@code script} is Matriarch's zkServer.sh. */
    AdoptCommand(Path root, @Nullable Path script) {
        this(root, script, null, false);
    }

    /** Creates a command that also tries the start command, if it has a {@code launcher}. */
    AdoptCommand(Path root, @Nullable Path script, @Nullable Path launcher, boolean needsTrial) {
        this.needsTrial = needsTrial;
        this.root = root;
        this.script = script;
        this.launcher = launcher;
    }

    /** Finds bin/matriarch, in an installation or in a source checkout. */
    private static @Nullable Path ownLauncher() {
        Path script = ownScript();
        String checkout = System.getProperty("matriarch.home");
        if (script != null) {
            // The jar can also be in the lib directory of ZooKeeper, whose script would really start a server.
            return TextFile.lines(script).stream().anyMatch(line -> line.contains("MATRIARCH_TRIAL"))
                    ? script.resolveSibling("matriarch")
                    : null;
        }
        return checkout == null ? null : Path.of(checkout, "bin", "matriarch");
    }

    /** Finds Matriarch's zkServer.sh. An installation has it in {@code ../bin} relative to the jar; a source checkout does not. */
    private static @Nullable Path ownScript() {
        try {
            Path jar = Path.of(AdoptCommand.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            Path script = jar.resolveSibling("../bin/zkServer.sh").normalize();
            return Files.isRegularFile(script) ? script : null;
        } catch (URISyntaxException e) {
            return null;
        }
    }

    private @Nullable Release namedRelease() {
        try {
            return release == null ? null : Release.named(release);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid value for option '--release': " + e.getMessage(), e);
        }
    }

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        Adoption adoption;
        try {
            adoption = Adoption.of(
                    directory,
                    root,
                    script,
                    launcher,
                    needsTrial,
                    namedRelease(),
                    options.heap(),
                    options.load(connection),
                    CheckOptions.settings(connection),
                    options.progress());
        } catch (NoInstallationException e) {
            spec.commandLine().getErr().println("matriarch adopt: " + e.getMessage());
            return ExitCode.USAGE;
        }
        if (isJson) {
            out.println(AdoptionJson.of(adoption));
            out.flush();
        } else {
            new AdoptionText(out, options.isFull(), connection.arguments()).print(adoption);
        }
        return adoption.outcome().exitCode();
    }
}
