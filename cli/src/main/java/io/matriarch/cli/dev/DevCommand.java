package io.matriarch.cli.dev;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.cli.demo.DemoDirectory;
import io.matriarch.cli.terminal.ShutdownHooks;
import io.matriarch.console.StandaloneConsole;
import io.matriarch.server.ServerStartException;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.tls.TlsException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code matriarch dev}: runs a throwaway ensemble and its console until the user quits. */
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Run a throwaway local ensemble with its web console.%n",
            "The servers run in this process and listen on 127.0.0.1, without authentication. Type kill, stop or start to try a"
                    + " failover. Typing quit, Ctrl-C or SIGTERM stops them and deletes their data. The end of the input does not.%n",
            "Exit code: 0 after quit, 1 if the ensemble cannot start, 2 for invalid arguments."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch dev",
            "  matriarch dev --servers 5 --port 12181",
            "  matriarch dev --port 0 --json > dev.json &",
        })
public final class DevCommand implements Callable<Integer> {
    private static final int MAX_SERVERS = 9;
    private static final int CLIENT_PORT = 2181;
    private static final int CONSOLE_PORT = 8090;
    private static final int MAX_PORT = 65_535;
    private static final int QUERY_TIMEOUT_MILLIS = 5_000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--servers", paramLabel = "N", description = "Number of servers, 1 to 9. Default: 3.")
    private int servers = 3;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The first of the consecutive client ports. 0 picks free ports. Default: 2181, or free ports where one is in use.")
    private @Nullable Integer port;

    @Option(
            names = "--console-port",
            paramLabel = "PORT",
            description = "The console's port. 0 picks a free port. Default: 8090, or a free port if it is in use.")
    private @Nullable Integer consolePort;

    @Option(names = "--verbose", description = "Print the servers' logs to standard error.")
    private boolean isVerbose;

    @Option(
            names = "--json",
            description = "Print one JSON object with the addresses when ready, and other text to standard error.")
    private boolean isJson;

    @Override
    @SuppressWarnings("try") // a signal ends the JVM without leaving the try block
    public Integer call() throws InterruptedException {
        requireBetween("--servers", servers, 1, MAX_SERVERS);
        requireBetween("--port", port, 0, MAX_PORT + 1 - servers);
        requireBetween("--console-port", consolePort, 0, MAX_PORT);
        System.setProperty("matriarch.log.level", isVerbose ? "INFO" : "OFF");
        try (DevDirectory directory = new DevDirectory();
                DevEnsemble ensemble = new DevEnsemble(directory.path(), this::say)) {
            Runnable cleanUp = () -> {
                ensemble.close();
                DemoDirectory.disposable(directory.path()).end();
            };
            if (ShutdownHooks.add(new Thread(cleanUp, "dev-cleanup"))) {
                run(ensemble, directory.path());
            }
            return ExitCode.OK;
        } catch (IOException | ConfigException | ServerStartException | CompletionException | TlsException e) {
            spec.commandLine()
                    .getErr()
                    .println("matriarch dev: "
                            + (e instanceof FileSystemException
                                    ? "cannot write temporary files: " + e
                                            + ". Choose a directory with JVMFLAGS=-Djava.io.tmpdir=DIR."
                                    : e.getMessage()));
            return ExitCode.SOFTWARE;
        }
    }

    private void run(DevEnsemble ensemble, Path directory) throws IOException, InterruptedException, TlsException {
        int httpPort = configure(ensemble);
        ensemble.ids().forEach(ensemble::start);
        ensemble.awaitServing();
        String connectString =
                ensemble.addresses().stream().map(Address::toString).collect(Collectors.joining(","));
        StandaloneConsole.Settings settings = new StandaloneConsole.Settings(
                new Network(null, QUERY_TIMEOUT_MILLIS),
                null,
                ensemble.addresses(),
                "dev",
                null,
                null,
                null,
                null,
                true);
        try (StandaloneConsole console = new StandaloneConsole(settings, this::say)) {
            console.suggest(SuggestedCommands.BARE.withServers(connectString));
            printReady(
                    connectString,
                    "http://" + DevPorts.HOST + ":" + console.listen(DevPorts.HOST, httpPort) + "/",
                    directory);
            readCommands(new DevPrompt(ensemble, this::say));
        }
    }

    /** Chooses all ports, and returns that of the console. */
    private int configure(DevEnsemble ensemble) throws IOException {
        try (DevPorts ports = new DevPorts()) {
            List<Integer> clientPorts = new ArrayList<>();
            for (int i = 0; i < servers; i++) {
                clientPorts.add(
                        port == null
                                ? ports.preferably(CLIENT_PORT + i)
                                : ports.exactly(port == 0 ? 0 : port + i, "--port"));
            }
            int httpPort =
                    consolePort == null ? ports.preferably(CONSOLE_PORT) : ports.exactly(consolePort, "--console-port");
            ensemble.configure(clientPorts, ports);
            if (!ports.busy().isEmpty()) {
                say("Ports in use, and replaced by free ones: "
                        + ports.busy().stream().map(String::valueOf).collect(Collectors.joining(", ")) + ".");
            }
            return httpPort;
        }
    }

    private void printReady(String connectString, String console, Path directory) {
        if (isJson) {
            PrintWriter out = spec.commandLine().getOut();
            out.println(JsonNodeFactory.instance
                    .objectNode()
                    .put("servers", connectString)
                    .put("console", console)
                    .put("directory", directory.toString())
                    .put("pid", ProcessHandle.current().pid()));
            out.flush();
            return;
        }
        say(String.join(
                "\n",
                "The ensemble is ready.",
                "",
                "  Connect string  " + connectString,
                "  Console         " + console,
                "  Data            " + directory,
                "",
                "In another terminal:",
                "  matriarch shell --servers " + connectString,
                "  matriarch explain --servers " + connectString,
                "",
                DevPrompt.HELP));
    }

    /** Returns when the user quits. Without input, as in a script, the ensemble runs until a signal arrives. */
    private static void readCommands(DevPrompt prompt) throws InterruptedException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (true) {
            String line = readLine(in);
            if (line == null) {
                TimeUnit.SECONDS.sleep(1);
            } else if (!prompt.run(line)) {
                return;
            }
        }
    }

    private static @Nullable String readLine(BufferedReader in) {
        try {
            return in.readLine();
        } catch (IOException e) {
            return null; // a background job cannot read its terminal until it is in the foreground
        }
    }

    private void say(String text) {
        PrintWriter out =
                isJson ? spec.commandLine().getErr() : spec.commandLine().getOut();
        out.println(text);
        out.flush();
    }

    private void requireBetween(String option, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid " + option + " " + value + ": expected " + min + " to " + max + ".");
        }
    }
}
