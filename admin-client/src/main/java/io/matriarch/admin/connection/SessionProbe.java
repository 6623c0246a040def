package io.matriarch.admin.connection;

import io.matriarch.candidate.internal.client.TlsDiagnosis;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out why ZooKeeper's client gets no session, which the client itself only logs. The servers are probed in the background while the
 * caller waits, so the diagnosis does not extend the wait. Not thread-safe.
 */
public final class SessionProbe {
    private static final int FIRST_PROBE_MILLIS = 1000;
    private static final int REPEAT_MILLIS = 5000;
    private static final int CONNECT_MILLIS = 1000;
    private static final int POLL_MILLIS = 50;

    private final Network network;
    private final List<Target> targets;
    private final TimeLimit limit;
    private TimeLimit nextProbe;

    /** From the worst to the best. */
    private enum Verdict {
        UNREACHABLE,
        TLS_MISMATCH,
        REVOKED,
        MAY_OPEN
    }

    private record Observation(Verdict verdict, String text) {}

    /** Creates a probe for a wait that ends with {@code limit}. It does not contact a server yet. */
    public SessionProbe(ClientAccess access, List<Address> servers, TimeLimit limit) {
        this.network = new Network(null, CONNECT_MILLIS, access);
        this.targets = servers.stream().map(Target::new).toList();
        this.limit = limit;
        this.nextProbe = TimeLimit.after(Math.min(FIRST_PROBE_MILLIS, limit.leftMillis() / 4));
    }

    /** Creates a probe for the addresses of a parsed connect string. */
    public static SessionProbe of(ClientAccess access, List<InetSocketAddress> servers, TimeLimit limit) {
        return new SessionProbe(
                access,
                servers.stream()
                        .map(server -> new Address(server.getHostString(), server.getPort()))
                        .toList(),
                limit);
    }

    /** Waits for {@code connected}. Returns false at the deadline, or earlier if {@link #isHopeless}. */
    public boolean await(CountDownLatch connected, boolean waitsForStart) throws InterruptedException {
        while (!connected.await(Math.min(POLL_MILLIS, limit.leftMillis()), TimeUnit.MILLISECONDS)) {
            if (limit.isOver() || isHopeless(waitsForStart)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Starts the probes that are due, and returns whether no server can open a session. Does not block.
     *
     * @param waitsForStart whether an unreachable server is worth waiting for
     */
    public boolean isHopeless(boolean waitsForStart) {
        if (nextProbe.isOver()) {
            nextProbe = TimeLimit.after(REPEAT_MILLIS);
            targets.forEach(Target::start);
        }
        return targets.stream()
                .map(target -> target.latest.verdict())
                .allMatch(verdict -> verdict == Verdict.TLS_MISMATCH
                        || verdict == Verdict.REVOKED
                        || (verdict == Verdict.UNREACHABLE && !waitsForStart));
    }

    /** Probes all servers now, after an attempt that has already failed. Blocks until they are done, at most until the deadline. */
    public void probeAll() throws InterruptedException {
        targets.forEach(Target::start);
        for (Target target : targets) {
            TimeUnit.MILLISECONDS.timedJoin(Objects.requireNonNull(target.thread), limit.leftMillis());
        }
    }

    /** Returns whether the TLS settings do not fit at least one server. */
    public boolean hasTlsMismatch() {
        return targets.stream().anyMatch(target -> target.latest.verdict() == Verdict.TLS_MISMATCH);
    }

    /** Returns whether no server accepted a connection from its latest probe. */
    public boolean isUnreachable() {
        return targets.stream().allMatch(target -> target.latest.verdict() == Verdict.UNREACHABLE);
    }

    /** Returns what is known so far, as one sentence for each server. */
    public List<String> findings() {
        return targets.stream()
                .map(target -> target.address + " " + target.latest.text())
                .toList();
    }

    /** Returns the findings on one line, with advice for a TLS mismatch. */
    public String summary() {
        return TlsMismatchException.withAdvice(String.join("; ", findings()));
    }

    private final class Target {
        private final Address address;
        private volatile Observation latest = new Observation(Verdict.MAY_OPEN, "has not responded yet");
        private @Nullable Thread thread;

        Target(Address address) {
            this.address = address;
        }

        void start() {
            if (thread == null || !thread.isAlive()) {
                thread = new Thread(() -> latest = observe(), "matriarch-session-probe");
                thread.setDaemon(true);
                thread.start();
            }
        }

        /** A name is as usable as the best of its servers. */
        private Observation observe() {
            // The short connect timeout must not apply to a slow name server.
            if (address.resolve().isUnresolved()) {
                return new Observation(Verdict.UNREACHABLE, "cannot be resolved: unknown host");
            }
            return network.serversAt(List.of(address)).stream()
                    .map(this::observe)
                    .max(Comparator.comparing(Observation::verdict))
                    .orElseThrow();
        }

        /** The protocol has no response for a revoked certificate, but a four-letter word does. */
        private boolean isRevokedAt(Address server) {
            try {
                if (network.access().isSecure()) {
                    FourLetterWord.send(network, server, "srvr");
                }
                return false;
            } catch (IOException e) {
                return String.valueOf(e.getMessage()).contains("credentials are revoked");
            }
        }

        private Observation observe(Address server) {
            Observation listening = new Observation(Verdict.MAY_OPEN, "is listening but did not open a session");
            try {
                network.connectPlaintext(server).close();
                if (latest.verdict() != Verdict.TLS_MISMATCH && latest.verdict() != Verdict.REVOKED) {
                    latest = listening;
                }
                String mismatch = network.diagnosis(server, () -> TlsDiagnosis.TIMEOUT_MILLIS)
                        .sessionMismatch(address.host());
                if (mismatch == null && isRevokedAt(server)) {
                    return new Observation(Verdict.REVOKED, "refuses this client's certificate, which is revoked");
                }
                return mismatch == null ? listening : new Observation(Verdict.TLS_MISMATCH, "has a " + mismatch);
            } catch (UnknownHostException e) {
                return new Observation(Verdict.UNREACHABLE, "cannot be resolved: unknown host");
            } catch (ConnectException e) {
                return new Observation(Verdict.UNREACHABLE, "refused the connection");
            } catch (IOException e) {
                return new Observation(Verdict.UNREACHABLE, "is not responding: " + e.getMessage());
            }
        }
    }
}
