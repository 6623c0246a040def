package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.FaultyEnsemble;
import io.matriarch.bench.soak.framework.SoakProcess;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ExitCleanup;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Three servers on loopback addresses, from the tarball's {@code init} and {@code deploy}, and a following backup. Has the operator's
 * commands, and the locations of the processes and their files.
 */
final class DeployedEnsemble extends FaultyEnsemble {
    static final List<Integer> SERVERS = List.of(1, 2, 3);

    /** The only setting that differs from those of init. The purge is daily, and a day of this year takes a few seconds. */
    static final String PURGE_SETTING = "autopurge.purgeInterval=10s";

    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

    private final Path directory;
    private final int clientPort = FreePorts.next();
    private final int adminPort = FreePorts.next();
    private final int backupMetricsPort = FreePorts.next();
    private @Nullable SoakProcess backup;

    DeployedEnsemble(Path directory) {
        this.directory = directory;
        ExitCleanup.afterProcesses(this::close);
    }

    /** Starts the processes with the database in {@code seedData}, and adds the application "fleet". */
    void deploy(Path tarball, Path seedData) throws IOException {
        Path software = Files.createDirectory(directory.resolve("software"));
        execute(program("tar", "-xzf", tarball.toString(), "-C", software.toString(), "--strip-components", "1"));
        matriarch("init --client-port %d --quorum-port %d --election-port %d --admin-port %d --set %s %s %s %s"
                .formatted(
                        clientPort,
                        FreePorts.next(),
                        FreePorts.next(),
                        adminPort,
                        PURGE_SETTING,
                        host(1),
                        host(2),
                        host(3)));
        matriarch("deploy --yes", "--package", tarball.toString(), "--from-backup", seedData.toString());
        matriarch("app add fleet");
        // Each renewal would restart a backup from "init --backup", and so reset its leaks.
        ProcessCommand follow = command(
                        "backup --context ensemble/backup --follow --metrics 127.0.0.1:" + backupMetricsPort)
                .arguments("--to", backupHome().resolve("data").toString());
        backup = new SoakProcess(
                "backup", follow, Files.createDirectories(backupHome().resolve("logs")));
        backup.start();
    }

    /** Adds a line to each zoo.cfg, with a rolling restart. */
    void deploySetting(String line) throws IOException {
        Path file = directory.resolve("ensemble/ensemble.json");
        JsonNode description = readJson(file);
        description.required("blueprint").withArrayProperty("settings").add(line);
        Files.write(file, JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsBytes(description));
        matriarch("deploy --yes");
    }

    /** The command restarts all servers, in its own order. */
    @Override
    protected void restartInTurn(List<Integer> servers) {
        String home = "ensemble/local/{host}";
        matriarch(
                "ensemble rolling-restart --context ensemble/admin --restart-command",
                "ZOO_LOG_DIR=\"$PWD\"/%s/logs setsid -w %s/matriarch/bin/zkServer.sh --config \"$PWD\"/%s/conf restart < /dev/null"
                        .formatted(home, home, home));
    }

    void renewCertificates() {
        matriarch("certs renew");
    }

    /** Runs a backup as cron would, always to the same directory. */
    void backUpOnce() {
        matriarch("backup --context ensemble/backup --to one-shot-backup");
    }

    void verifyBackups() {
        matriarch("backup --verify one-shot-backup");
        matriarch("backup --verify", backupHome().resolve("data").toString());
    }

    @Override
    protected Optional<ProcessHandle> process(int server) throws IOException {
        Path pidFile = serverPidFile(server);
        if (Files.notExists(pidFile)) {
            return Optional.empty();
        }
        // The ID of a process that has died may belong to another one by now.
        return ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()))
                .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()));
    }

    @Override
    protected void kill(List<Integer> servers) throws IOException {
        for (int server : servers) {
            process(server).ifPresent(process -> {
                process.destroyForcibly();
                // An orphan can remain a zombie, which has no command.
                Checks.await(
                        "process " + process.pid() + " has exited",
                        () -> process.info().command().isEmpty());
            });
            Files.deleteIfExists(serverPidFile(server));
        }
    }

    @Override
    protected void start(int server) {
        Path home = serverHome(server);
        execute(program(
                        "setsid",
                        "-w",
                        home.resolve("matriarch/bin/zkServer.sh").toString())
                .arguments("--config", home.resolve("conf").toString(), "start")
                .env("ZOO_LOG_DIR", home.resolve("logs").toString()));
    }

    InetSocketAddress clientAddress(int server) {
        return new InetSocketAddress(host(server), clientPort);
    }

    @Override
    public String connectString() {
        return SERVERS.stream().map(server -> host(server) + ":" + clientPort).collect(Collectors.joining(","));
    }

    URI serverMetrics(int server) {
        return URI.create("https://" + host(server) + ":" + adminPort + "/metrics");
    }

    URI backupMetrics() {
        return URI.create("http://127.0.0.1:" + backupMetricsPort + "/metrics");
    }

    Path serverHome(int server) {
        return directory.resolve("ensemble/local/" + host(server));
    }

    Path backupHome() {
        return directory.resolve("backup");
    }

    Path adminCredentials() {
        return directory.resolve("ensemble/admin");
    }

    Path appCredentials() {
        return directory.resolve("ensemble/apps/fleet");
    }

    Path jar() {
        return directory.resolve("software/lib/matriarch.jar");
    }

    long backupPid() {
        return Objects.requireNonNull(backup).pid();
    }

    /** Returns the last zxid that the following backup has made durable. */
    long backedUpZxid() throws IOException {
        JsonNode manifest = readJson(backupHome().resolve("data/manifest.json"));
        return Stream.concat(manifest.findValuesAsString("last").stream(), manifest.findValuesAsString("zxid").stream())
                .mapToLong(Long::decode)
                .max()
                .orElse(0);
    }

    private static JsonNode readJson(Path file) throws IOException {
        try {
            return JsonMapper.shared().readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw new IOException(file + " is not JSON", e);
        }
    }

    @Override
    public synchronized void close() {
        if (backup != null) {
            backup.close();
        }
        try {
            kill(SERVERS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void matriarch(String words, String... more) {
        execute(command(words).arguments(more));
    }

    private ProcessCommand command(String words) {
        return program(directory.resolve("software/bin/matriarch").toString()).arguments(words.split(" ", -1));
    }

    /** Class archives only shorten the startup. Each host would create its own at some time during the measurements. */
    private ProcessCommand program(String... words) {
        return ProcessCommand.of(words)
                .in(directory)
                .withJavaHome()
                .withoutEnv(name -> name.endsWith("JVMFLAGS") || name.startsWith("MATRIARCH_"))
                .env(Map.of("XDG_CONFIG_HOME", directory.toString(), "MATRIARCH_CLASSES", "none"));
    }

    private static void execute(ProcessCommand command) {
        command.run(COMMAND_TIMEOUT).checked();
    }

    private Path serverPidFile(int server) {
        return serverHome(server).resolve("data/zookeeper_server.pid");
    }

    private static String host(int server) {
        return "127.0.0." + server;
    }
}
