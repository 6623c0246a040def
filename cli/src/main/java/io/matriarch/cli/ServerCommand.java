package io.matriarch.cli;

import io.matriarch.cli.check.CheckJson;
import io.matriarch.cli.check.CheckOptions;
import io.matriarch.cli.check.CheckText;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.provision.adopt.HeapLocator;
import io.matriarch.provision.check.ConfigSource;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.server.ServerProcess;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch server CONF}: runs a server, or validates its configuration. */
@Command(
        name = "server",
        mixinStandardHelpOptions = true,
        description = {
            "Run a server. SIGTERM or SIGINT stops it cleanly.%n",
            "CONF is a ZooKeeper configuration file (zoo.cfg). Without server.N lines, the server runs standalone."
                    + " With them, it joins the ensemble under the server id in dataDir/myid. Keys that have no"
                    + " effect are logged at startup. An invalid value stops the server with an error that gives the"
                    + " file, line, key and allowed values.%n",
            "--check validates the configuration without starting a server. With --full, it reports the effect of each line and of"
                    + " each -D option in JVMFLAGS. It tests the data, the heap and the volume against the"
                    + " limits that ZooKeeper lacks. It opens no port and"
                    + " changes no file, so it is safe while a server is running. Exit code: 0 if a server would"
                    + " start, otherwise the code that the server would exit with. A certificate that the servers would"
                    + " reject gives 2, and so does a check that could not be made.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch server conf/zoo.cfg",
            "  matriarch server --check conf/zoo.cfg",
            "  JVMFLAGS='-Xmx2g -Dmatriarch.log.level=DEBUG' matriarch server conf/zoo.cfg",
            "",
            "A minimal zoo.cfg:",
            "  dataDir=/var/lib/matriarch",
            "  clientPort=2181",
        })
final class ServerCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "CONF", description = "Path of the configuration file.")
    private Path conf = Path.of("zoo.cfg");

    @Option(names = "--check", description = "Validate CONF and report its problems. Do not start a server.")
    private boolean isCheck;

    @Option(names = "--json", description = "With --check: print one JSON object.")
    private boolean isJson;

    @Mixin
    private CheckOptions options = new CheckOptions();

    @Mixin
    private ConnectionOptions connection = CheckOptions.connection();

    @Override
    public Integer call() {
        var given = spec.commandLine().getParseResult().matchedOptions();
        if (!isCheck && !given.isEmpty()) {
            throw new ParameterException(spec.commandLine(), given.get(0).longestName() + " requires --check");
        }
        return isCheck ? check() : ServerProcess.run(conf);
    }

    private int check() {
        PrintWriter out = spec.commandLine().getOut();
        ServerHeap heap = options.heap();
        ServerCheck check = ServerCheck.of(
                        ConfigSource.of(conf),
                        heap != null ? heap : HeapLocator.forCheck(conf),
                        options.load(connection),
                        options.progress())
                .withCommands(conf, true, CheckOptions.settings(connection))
                .withEnvironment(System.getenv());
        if (isJson) {
            out.println(CheckJson.of(check));
            out.flush();
        } else if (options.isFull()) {
            new CheckText(out).print(check);
        } else {
            new CheckText(out).printSummary(check);
        }
        return check.exitCode();
    }
}
