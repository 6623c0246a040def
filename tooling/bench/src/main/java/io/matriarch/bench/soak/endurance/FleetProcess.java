package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.SoakProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and instructs the {@link LibraryFleet}. It uses the library and the logging of the tarball's jar. */
final class FleetProcess implements AutoCloseable {
    private final Path home;
    private final Events events;
    private final SoakProcess process;
    private final Queue<String> responses = new ConcurrentLinkedQueue<>();

    /** @param home a new directory for the process's log and its temporary files */
    FleetProcess(DeployedEnsemble ensemble, Path home, Events events) throws IOException {
        this.home = home;
        this.events = events;
        Files.createDirectories(home.resolve("logs"));
        String classPath = Stream.concat(
                        Stream.of(ensemble.jar().toString()),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)))
                .map(entry -> new File(entry).getAbsolutePath())
                .collect(Collectors.joining(File.pathSeparator));
        ProcessCommand command = ProcessCommand.java(
                        classPath, LibraryFleet.class.getName(), List.of("-Xmx256m", "-Djava.io.tmpdir=" + home))
                .arguments(ensemble.connectString(), ensemble.appCredentials().toString())
                .in(home);
        process = new SoakProcess("fleet", command, home.resolve("logs"));
        process.start(responses::add);
    }

    Path home() {
        return home;
    }

    long pid() {
        return process.pid();
    }

    /** Starts one use of each recipe. {@link #awaitRound} must follow. */
    void startRound() {
        process.send(LibraryFleet.ROUND);
    }

    void awaitRound() throws IOException {
        receive();
        events.count(Events.Kind.FLEET_ROUNDS);
    }

    void endCycle(int cycle) throws IOException {
        process.send(LibraryFleet.END_CYCLE + " " + cycle);
        receive();
        events.count(Events.Kind.XID_WRAPS);
    }

    List<String> series() throws IOException {
        process.send(LibraryFleet.SERIES);
        return List.of(receive().split("\t", -1));
    }

    private String receive() throws IOException {
        Checks.await("the fleet responds; see its log", () -> !responses.isEmpty() || !process.isAlive());
        String response = responses.poll();
        if (response == null) {
            throw new IOException("the fleet has failed; see its log");
        }
        return response;
    }

    @Override
    public void close() {
        process.close();
    }
}
