package io.matriarch.server.internal.words;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Now;
import io.matriarch.core.session.Expiry;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.EphemeralList;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.server.internal.inspection.VisibleEntries;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The four-letter word {@code dump}: sessions, ephemeral znodes and connections, in exactly ZooKeeper's format (SURFACE-3.2).
 *
 * <p>Deviation: connections are grouped by the second in which they would expire. ZooKeeper closes them later and uses ten-second buckets.
 */
final class DumpCommand {
    /** Initialized by the thread that formats, because loading the formatter would delay the event loop. */
    private static final class Dates {
        /** Compat: the format of Date.toString(), in any locale. */
        static final DateTimeFormatter FORMAT =
                DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.ENGLISH);

        private Dates() {}
    }

    private final Now now;
    private final int sessionlessTimeoutMillis;
    private final TruncatedText text;
    private final ReportLimit limit;

    DumpCommand(Now now, int sessionlessTimeoutMillis, ReportLimit limit) {
        this.limit = limit;
        this.text = new TruncatedText(limit);
        this.now = now;
        this.sessionlessTimeoutMillis = sessionlessTimeoutMillis;
    }

    /** Selects what to report, on the event loop. */
    LongResponse of(PeerInspection inspection, List<ConnectionStatus> connections, VisibleEntries visible) {
        List<Expiry> local = inspection.clients().localExpiries();
        List<Expiry> global = inspection.expiries();
        Map<Long, Integer> sessions =
                global == null ? new HashMap<>(inspection.tree().sessions()) : Map.of();
        EphemeralList ephemerals = new EphemeralList(inspection.tree(), limit.entries(), limit.chars());
        BooleanSupplier copySome = () -> {
            boolean isComplete = ephemerals.copyPaths(LongResponse.SLICE_ENTRIES);
            if (isComplete) {
                ephemerals.retain(visible);
            }
            return isComplete;
        };
        return new LongResponse(copySome, () -> {
            text.line("SessionTracker dump:");
            sessions(visible.expiries(local), visible.expiries(global), sessions, visible);
            text.line("ephemeral nodes dump:");
            ephemerals(ephemerals);
            text.line("Connections dump:");
            connections(connections);
            return text.toString();
        });
    }

    private void sessions(
            @Nullable List<Expiry> local,
            @Nullable List<Expiry> global,
            Map<Long, Integer> sessions,
            VisibleEntries visible) {
        if (local != null) {
            expiries("Local Session Sets", local);
        }
        if (global != null) {
            expiries(local == null ? "Session Sets" : "Global Session Sets", global);
            return;
        }
        // Only the leader tracks the expiry times of global sessions.
        Map<Long, Integer> timeouts = new TreeMap<>(sessions);
        timeouts.keySet().removeIf(id -> !visible.sessions().test(id));
        text.line("Global Sessions(" + timeouts.size() + "):");
        timeouts.forEach((id, millis) -> text.line(Hex.of(id) + "\t" + millis + "ms"));
    }

    private void expiries(String title, List<Expiry> expiries) {
        int all = expiries.stream().mapToInt(each -> each.sessions().size()).sum();
        text.line(title + " (" + expiries.size() + ")/(" + all + "):");
        for (Expiry expiry : expiries) {
            text.line(expiry.sessions().size() + " expire at " + date(expiry.atNanos()) + ":");
            expiry.sessions().forEach(id -> text.line("\t" + Hex.of(id)));
        }
    }

    private void ephemerals(EphemeralList list) {
        text.line("Sessions with Ephemerals (" + list.owners() + "):");
        list.paths().forEach((owner, paths) -> {
            text.line(Hex.of(owner) + ":");
            paths.forEach(path -> text.indented(path));
        });
        text.omit((long) list.omitted() + list.owners() - list.paths().size());
    }

    private void connections(List<ConnectionStatus> connections) {
        Map<Long, List<ConnectionStatus>> bySecond = new TreeMap<>();
        for (ConnectionStatus line : connections) {
            long second = TimeUnit.NANOSECONDS.toSeconds(
                    line.silentUntilNanos(now.nanos(), sessionlessTimeoutMillis) - now.nanos());
            bySecond.computeIfAbsent(second, end -> new ArrayList<>()).add(line);
        }
        text.line("Connections Sets (" + bySecond.size() + ")/(" + connections.size() + "):");
        bySecond.forEach((second, lines) -> {
            text.line(lines.size() + " expire at " + date(now.plusMillis(1000 * second)) + ":");
            lines.forEach(line -> text.line("\tip: " + line.address() + " sessionId: " + Hex.of(line.sessionId())));
        });
    }

    private String date(long atNanos) {
        long millis = now.wallMillis() + TimeUnit.NANOSECONDS.toMillis(atNanos - now.nanos());
        return Dates.FORMAT.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault()));
    }
}
