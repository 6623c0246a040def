package io.matriarch.bench.etcd;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An etcd cluster with default settings on free loopback ports. Requires an etcd installation. */
public final class EtcdEnsemble implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> clientPorts = new ArrayList<>();
    private final @Nullable Path programs;

    private EtcdEnsemble(@Nullable Path programs) {
        this.programs = programs;
    }

    /**
     * Returns whether etcd is installed.
     * @param programs the directory of etcd and etcdctl, or null to use the PATH
     */
    public static boolean isInstalled(@Nullable Path programs) {
        return succeeds(program(programs, "etcd"), "--version");
    }

    /** Returns whether both etcd and etcdctl are installed. Debian packages them separately. */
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

    /** Starts the servers with their data under the directory, without waiting. */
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

    /** Returns a command that joins an election and prints the leader's key and value. */
    public List<String> elect() {
        return List.of(
                program(programs, "etcdctl"),
                "--endpoints",
                "http://127.0.0.1:" + clientPorts.get(0),
                "elect",
                "bench",
                "me");
    }

    /** Returns the client addresses of the servers. */
    public List<InetSocketAddress> addresses() {
        return clientPorts.stream()
                .map(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    /** Returns the total CPU time that the servers have used. */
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
