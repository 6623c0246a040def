package io.matriarch.bench.workload;

import io.matriarch.harness.load.Load;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The available workloads. {@code --only} accepts the names in lowercase with dashes. */
public enum Workload {
    /** setData of 1 KiB, with many requests in flight per client. */
    WRITE_PIPELINED(Unit.PER_SECOND, Load.Kind.WRITE, true),
    /** setData of 1 KiB, with one request in flight per client. */
    WRITE_ONE_AT_A_TIME(Unit.PER_SECOND, Load.Kind.WRITE, false),
    /** create of 1 KiB, with many requests in flight per client. */
    CREATE_PIPELINED(Unit.PER_SECOND, Load.Kind.CREATE, true),
    /** getData of 1 KiB, with many requests in flight per client. */
    READ_PIPELINED(Unit.PER_SECOND, Load.Kind.READ, true),
    /** {@link #READ_PIPELINED} while the servers measure their load for {@code ensemble top}; Matriarch only. */
    TOP_OVERHEAD(Unit.PER_SECOND, Load.Kind.READ, true),
    /** getData of 1 KiB, with one request in flight per client. */
    READ_ONE_AT_A_TIME(Unit.PER_SECOND, Load.Kind.READ, false),
    /** Nine reads per write, with many requests in flight per client. */
    MIX_PIPELINED(Unit.PER_SECOND, Load.Kind.MIX, true),
    /** Nine reads per write, with one request in flight per client. */
    MIX_ONE_AT_A_TIME(Unit.PER_SECOND, Load.Kind.MIX, false),
    /** Time from SIGKILL of the leader until a write by a client of a surviving server is acknowledged. */
    FAILOVER(Unit.MILLISECONDS, null, false),
    /** Time from SIGKILL of the leader until a write by one of its clients is acknowledged by another server. */
    FAILOVER_MOVED(Unit.MILLISECONDS, null, false),
    /** Time from SIGSTOP of the leader, whose connections stay open, until a write on another server is acknowledged. */
    SILENCE(Unit.MILLISECONDS, null, false),
    /** Maximum write latency during a leadership transfer, with clients on every server and one request in flight each. */
    HAND_OVER(Unit.MILLISECONDS, null, false),
    /** The baseline for {@link #HAND_OVER}: maximum write latency over an equally long period without a transfer. */
    HAND_OVER_CALM(Unit.MILLISECONDS, null, false),
    /** Time from starting all servers on empty directories until a write is acknowledged. */
    COLD_START(Unit.MILLISECONDS, null, false),
    /** {@link #WRITE_PIPELINED} over TLS. */
    TLS_WRITE_PIPELINED(Unit.PER_SECOND, Load.Kind.WRITE, true),
    /** {@link #READ_PIPELINED} over TLS. */
    TLS_READ_PIPELINED(Unit.PER_SECOND, Load.Kind.READ, true),
    /** Clients connect with a certificate, send one four-letter word and disconnect. */
    TLS_HANDSHAKE(Unit.PER_SECOND, null, false);

    /** The workloads that measure TLS overhead, on a port that accepts both plaintext and TLS. */
    public static final Set<Workload> TLS_COMPARISON =
            EnumSet.of(WRITE_PIPELINED, READ_PIPELINED, TLS_WRITE_PIPELINED, TLS_READ_PIPELINED, TLS_HANDSHAKE);

    /** The unit of a result, and whether higher or lower is better. */
    public enum Unit {
        /** Successful responses per second; higher is better. */
        PER_SECOND("per second", true),
        /** Milliseconds; lower is better. */
        MILLISECONDS("ms", false);

        private final String label;
        private final boolean isMoreBetter;

        Unit(String label, boolean isMoreBetter) {
            this.label = label;
            this.isMoreBetter = isMoreBetter;
        }

        /** The unit as printed. */
        public String label() {
            return label;
        }

        /** Returns whether a higher result is better. */
        public boolean isMoreBetter() {
            return isMoreBetter;
        }
    }

    private final Unit unit;
    private final Load.@Nullable Kind kind;
    private final boolean isPipelined;

    Workload(Unit unit, Load.@Nullable Kind kind, boolean isPipelined) {
        this.unit = unit;
        this.kind = kind;
        this.isPipelined = isPipelined;
    }

    /** The name on the command line and in results: {@code write-pipelined}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the unit of this workload's results. */
    public Unit unit() {
        return unit;
    }

    /** Returns whether the clients use TLS. */
    public boolean isSecure() {
        return name().startsWith("TLS_");
    }

    /** Returns the load to generate, or empty if this workload is not a steady stream of requests. */
    Optional<Load> load(int pipelineWindow) {
        return Optional.ofNullable(kind).map(k -> new Load(k, isPipelined ? pipelineWindow : 1));
    }

    /** The workload with this label. */
    public static Optional<Workload> withLabel(String label) {
        return Arrays.stream(values()).filter(w -> w.label().equals(label)).findFirst();
    }
}
