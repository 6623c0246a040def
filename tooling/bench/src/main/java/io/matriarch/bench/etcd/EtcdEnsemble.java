package io.matriarch.bench.etcd;

import io.matriarch.bench.run.ExternalCommand;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.TlsSetup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An etcd cluster with default settings on free ports. Requires an etcd installation. */
public final class EtcdEnsemble implements AutoCloseable {
    private final Map<Integer, Process> processes = new HashMap<>();
    private final List<List<String>> commands = new ArrayList<>();
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final @Nullable Path programs;
    private final String scheme;

    private EtcdEnsemble(@Nullable Path programs, String scheme) {
        this.scheme = scheme;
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

    /** Returns the version of the installed etcd, such as {@code 3.6.4}. */
    public static String version(@Nullable Path programs) throws IOException, InterruptedException {
        String prefix = "etcd Version: ";
        return ExternalCommand.run(program(programs, "etcd"), "--version")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .findFirst()
                .orElse("unknown");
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

    /** Starts the servers on loopback with their data under the directory, without waiting. */
    public static EtcdEnsemble start(@Nullable Path programs, Path directory, int servers) throws IOException {
        EtcdEnsemble ensemble =
                create(programs, directory, Collections.nCopies(servers, InetAddress.getLoopbackAddress()));
        try {
            for (int i = 0; i < servers; i++) {
                ensemble.startIfStopped(i, List.of());
            }
            return ensemble;
        } catch (IOException e) {
            ensemble.close();
            throw e;
        }
    }

    /** Configures one server for each address, but starts none. */
    public static EtcdEnsemble create(@Nullable Path programs, Path directory, List<InetAddress> hosts) {
        return create(programs, directory, hosts, null);
    }

    /** Like {@link #create(Path, Path, List)}, with mutual TLS for clients and peers unless {@code tls} is null. */
    public static EtcdEnsemble create(
            @Nullable Path programs, Path directory, List<InetAddress> hosts, TlsSetup.@Nullable PemFiles tls) {
        EtcdEnsemble ensemble = new EtcdEnsemble(programs, tls == null ? "http" : "https");
        List<String> peers = new ArrayList<>();
        List<String> members = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            peers.add(ensemble.url(new InetSocketAddress(hosts.get(i), FreePorts.next())));
            members.add("s" + i + "=" + peers.get(i));
            ensemble.addresses.add(new InetSocketAddress(hosts.get(i), FreePorts.next()));
        }
        for (int i = 0; i < hosts.size(); i++) {
            String client = ensemble.url(ensemble.addresses.get(i));
            List<String> command = new ArrayList<>(List.of(
                    program(programs, "etcd"),
                    "--name=s" + i,
                    "--data-dir=" + directory.resolve("etcd" + i),
                    "--listen-client-urls=" + client,
                    "--advertise-client-urls=" + client,
                    "--listen-peer-urls=" + peers.get(i),
                    "--initial-advertise-peer-urls=" + peers.get(i),
                    "--initial-cluster=" + String.join(",", members)));
            if (tls != null) {
                for (String prefix : List.of("--", "--peer-")) {
                    command.add(prefix + "key-file=" + tls.key());
                    command.add(prefix + "cert-file=" + tls.certificate());
                    command.add(prefix + "trusted-ca-file=" + tls.authority());
                    command.add(prefix + "client-cert-auth");
                }
            }
            ensemble.commands.add(command);
        }
        return ensemble;
    }

    /** Starts the server with this index unless it is running, through a wrapper command that execs its arguments. */
    public void startIfStopped(int index, List<String> wrapper) throws IOException {
        if (processes.containsKey(index)) {
            return;
        }
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(commands.get(index));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        // etcd would send the traffic to its peers through a proxy that the environment names.
        builder.environment()
                .keySet()
                .removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        Process process = builder.start();
        ChildProcesses.started(process);
        processes.put(index, process);
    }

    /** Sends SIGKILL to the server with this index, without waiting. */
    public void signalKill(int index) {
        Process process = processes.get(index);
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Sends SIGKILL to the server with this index, and waits for it to exit. */
    public void kill(int index) {
        Process process = processes.remove(index);
        if (process != null) {
            ChildProcesses.ended(process.destroyForcibly().onExit().join());
        }
    }

    /** Returns a command that joins an election and prints the leader's key and value. */
    public List<String> elect() {
        return List.of(program(programs, "etcdctl"), "--endpoints", url(addresses.get(0)), "elect", "bench", "me");
    }

    /** Returns the client addresses of the servers. */
    public List<InetSocketAddress> addresses() {
        return List.copyOf(addresses);
    }

    /** Returns the process ids of the running servers. */
    public List<Long> pids() {
        return processes.values().stream().map(Process::pid).toList();
    }

    /** Returns the total CPU time that the servers have used. */
    public double cpuMicros() {
        return processes.values().stream()
                .mapToDouble(process ->
                        process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / 1e3)
                .sum();
    }

    @Override
    public void close() {
        List.copyOf(processes.keySet()).forEach(this::kill);
    }

    private String url(InetSocketAddress address) {
        return scheme + "://" + address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    private static String program(@Nullable Path programs, String name) {
        return programs == null ? name : programs.resolve(name).toString();
    }
}
