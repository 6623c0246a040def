package io.matriarch.bench.etcd;

import io.matriarch.bench.ensemble.ChildProcesses;
import io.matriarch.bench.ensemble.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Servers of etcd on free loopback ports, all at their defaults, if it is installed here. */
public final class EtcdEnsemble implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> clientPorts = new ArrayList<>();
    private final @Nullable Path programs;

    private EtcdEnsemble(@Nullable Path programs) {
        this.programs = programs;
    }

    /**
     * Whether it is installed.
     *
     * @param programs directory with etcd and etcdctl; null: on the PATH
     */
    public static boolean isInstalled(@Nullable Path programs) {
        return succeeds(program(programs, "etcd"), "--version");
    }

    /** Whether etcdctl is there too, which Debian packs apart. */
    public static boolean isInstalledWithClient(@Nullable Path programs) {
        return isInstalled(programs) && succeeds(program(programs, "etcdctl"), "--help");
    }

    private static boolean succeeds(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return process.waitFor(10, TimeUnit.SECONDS) && process.exitValue() == 0;
        } catch (IOException absent) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Starts so many servers, which keep their data below the directory; returns at once. */
    public static EtcdEnsemble start(@Nullable Path programs, Path directory, int servers) throws IOException {
        EtcdEnsemble ensemble = new EtcdEnsemble(programs);
        List<String> peers = new ArrayList<>();
        List<String> members = new ArrayList<>();
        for (int i = 0; i < servers; i++) {
            peers.add("http://127.0.0.1:" + FreePorts.next());
            members.add("s" + i + "=" + peers.get(i));
            ensemble.clientPorts.add(FreePorts.next());
        }
        try {
            for (int i = 0; i < servers; i++) {
                String client = "http://127.0.0.1:" + ensemble.clientPorts.get(i);
                Process process = new ProcessBuilder(
                                program(programs, "etcd"),
                                "--name",
                                "s" + i,
                                "--data-dir",
                                directory.resolve("etcd" + i).toString(),
                                "--listen-client-urls",
                                client,
                                "--advertise-client-urls",
                                client,
                                "--listen-peer-urls",
                                peers.get(i),
                                "--initial-advertise-peer-urls",
                                peers.get(i),
                                "--initial-cluster",
                                String.join(",", members))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                ChildProcesses.started(process);
                ensemble.processes.add(process);
            }
            return ensemble;
        } catch (IOException e) {
            ensemble.close();
            throw e;
        }
    }

    /** A command that prints the key and the value of the one that leads. */
    public List<String> elect() {
        return List.of(
                program(programs, "etcdctl"),
                "--endpoints",
                "http://127.0.0.1:" + clientPorts.get(0),
                "elect",
                "bench",
                "me");
    }

    /** Where the servers listen for clients. */
    public List<InetSocketAddress> addresses() {
        return clientPorts.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    /** Processor time that all servers have used so far. */
    public double cpuMicros() {
        return processes.stream()
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e3)
                .sum();
    }

    @Override
    public void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(ChildProcesses::ended);
    }

    private static String program(@Nullable Path programs, String name) {
        return programs == null ? name : programs.resolve(name).toString();
    }
}
