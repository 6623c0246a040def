package io.matriarch.compat.products;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Three servers from {@code matriarch init} and {@code deploy}, with loopback addresses as hosts. */
final class ProvisionedEnsemble implements AutoCloseable {
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    private final Path directory;
    private final int clientPort = FreePorts.next();

    ProvisionedEnsemble(Path directory) {
        this.directory = directory;
    }

    void deploy(Path tarball) {
        run("init --client-port %d --quorum-port %d --election-port %d --admin-port %d %s"
                .formatted(clientPort, FreePorts.next(), FreePorts.next(), FreePorts.next(), String.join(" ", HOSTS)));
        run("deploy", "--package", tarball.toString());
    }

    /** Adds an application that owns /NAME, and returns the settings for ZooKeeper's client. */
    Path addApp(String name) {
        run("app add " + name);
        return directory.resolve("ensemble/apps/" + name + "/client.properties");
    }

    String connectString() {
        return HOSTS.stream().map(host -> host + ":" + clientPort).collect(Collectors.joining(","));
    }

    /** Sends SIGKILL to the leader. */
    void killLeader() throws IOException {
        String status = run("ensemble status --context ensemble/admin");
        Matcher leader = Pattern.compile("Server (\\d) leads").matcher(status);
        assertThat(leader.find()).as(status).isTrue();
        kill(HOSTS.get(Integer.parseInt(leader.group(1)) - 1));
    }

    private String run(String arguments, String... more) {
        return ProcessCommand.of(Installation.launcher().toString())
                .arguments(arguments.split(" ", -1))
                .arguments(more)
                .in(directory)
                .withJavaHome()
                .env(Map.of("XDG_CONFIG_HOME", directory.toString(), "MATRIARCH_CONTEXT", ""))
                .run(ProductProcesses.TIMEOUT)
                .checked()
                .output();
    }

    private void kill(String host) throws IOException {
        Path file = directory.resolve("ensemble/local/" + host + "/data/zookeeper_server.pid");
        if (Files.notExists(file)) {
            return;
        }
        Optional<ProcessHandle> server =
                ProcessHandle.of(Long.parseLong(Files.readString(file).strip()));
        server.ifPresent(ProcessHandle::destroyForcibly);
        // An orphan can remain a zombie, which has no command.
        await().until(() -> server.flatMap(process -> process.info().command()).isEmpty());
        Files.delete(file);
    }

    @Override
    public void close() throws IOException {
        for (String host : HOSTS) {
            kill(host);
        }
    }
}
