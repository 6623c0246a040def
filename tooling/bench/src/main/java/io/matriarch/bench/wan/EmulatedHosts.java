package io.matriarch.bench.wan;

import io.matriarch.bench.run.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * One network namespace per server. Packets between them pass through {@code delay-line.c}, so the kernel's TCP pays for its handshake,
 * slow start and resets as it does on a real network. This JVM reaches each host without delay, like a client in that host's site.
 */
final class EmulatedHosts implements AutoCloseable {
    private static final String SUBNET = "10.77.0.";
    private static final String CLIENT = "10.77.1.1";

    private final Topology topology;
    private final List<String> fsyncWrapper;
    private final Process delayLine;
    private final BufferedReader responses;
    private final Writer commands;
    private final List<String> namespaces = new ArrayList<>();
    private int connected;

    /**
     * Creates the hosts.
     * @param fsyncMillis the duration of each fsync on the hosts, or 0 for the real disk's
     * @param directory receives the compiled programs
     */
    EmulatedHosts(Topology topology, double fsyncMillis, Path directory) throws IOException {
        if (!PrivateNetwork.isEntered()) {
            throw new IllegalStateException("the emulation would change this machine's network");
        }
        this.topology = topology;
        fsyncWrapper = fsyncMillis == 0
                ? List.of()
                : List.of(Programs.compileFixedFsync(directory).toString(), Long.toString(micros(fsyncMillis)));
        delayLine = Programs.start(List.of(
                Programs.compile(EmulatedHosts.class, "delay-line", directory).toString(),
                Integer.toString(topology.servers())));
        responses = delayLine.inputReader(StandardCharsets.UTF_8);
        commands = delayLine.outputWriter(StandardCharsets.UTF_8);
        try {
            for (String descriptor : response("[0-9 ]+").split(" ")) {
                namespaces.add("/proc/" + delayLine.pid() + "/fd/" + descriptor);
            }
            for (int sid : topology.sids()) {
                configure(sid);
            }
            heal();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    Topology topology() {
        return topology;
    }

    List<InetAddress> addresses() {
        return topology.sids().stream()
                .map(sid -> new InetSocketAddress(SUBNET + sid, 0).getAddress())
                .toList();
    }

    /** Returns the command that execs its arguments on this host. */
    List<String> wrapper(int sid) {
        return Programs.concat(enter(sid), fsyncWrapper);
    }

    /** Drops all packets between these servers and the others, which is how the others see a power failure. */
    void isolate(List<Integer> sids) {
        try {
            for (int inside : sids) {
                for (int outside : topology.sids()) {
                    if (!sids.contains(outside)) {
                        setLink(inside, outside, -1, -1);
                        setLink(outside, inside, -1, -1);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives every link the delay of the topology. */
    void heal() throws IOException {
        for (int from : topology.sids()) {
            for (int to : topology.sids()) {
                double rtt = topology.rttMillis(from, to);
                double jitter = topology.jitterMillis(from, to);
                setLink(from, to, micros((rtt - jitter) / 2), micros((rtt + jitter) / 2));
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            // The kernel removes a namespace and its devices asynchronously, but the next hosts reuse the names.
            for (; connected > 0; connected--) {
                Programs.run(List.of("ip", "link", "delete", "host" + connected), "");
            }
        } finally {
            Programs.stop(delayLine);
        }
    }

    private void configure(int sid) throws IOException {
        // CUBIC is Linux's default. Naming it makes the results independent of this machine's setting.
        Programs.run(Programs.concat(enter(sid), List.of("ip", "-batch", "-")), """
                link set lo up
                address add %1$s%2$d/32 dev wan0
                link set wan0 txqueuelen 10000 up
                route add %1$s0/24 dev wan0 congctl cubic
                link add name clients type veth peer name host%2$d netns %3$d
                link set clients up
                route add %4$s/32 dev clients congctl cubic
                """.formatted(
                        SUBNET, sid, ProcessHandle.current().pid(), CLIENT));
        connected = sid;
        Programs.run(List.of("ip", "-batch", "-"), """
                link set lo up
                address add %3$s/32 dev host%2$d
                link set host%2$d up
                route add %1$s%2$d/32 dev host%2$d congctl cubic
                """.formatted(SUBNET, sid, CLIENT));
    }

    private List<String> enter(int sid) {
        return List.of("nsenter", "--net=" + namespaces.get(sid - 1));
    }

    private void setLink(int from, int to, long minMicros, long maxMicros) throws IOException {
        commands.write(from + " " + to + " " + minMicros + " " + maxMicros + "\n");
        commands.flush();
        response("ok");
    }

    private String response(String expected) throws IOException {
        String line = responses.readLine();
        if (line == null || !line.matches(expected)) {
            throw new IOException(line == null ? "delay-line has exited" : line);
        }
        return line;
    }

    private static long micros(double millis) {
        return Math.round(millis * 1000);
    }
}
