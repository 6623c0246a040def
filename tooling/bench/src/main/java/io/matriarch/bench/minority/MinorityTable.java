package io.matriarch.bench.minority;

import io.matriarch.bench.summary.Table;
import java.util.Locale;

/** Formats the results, with one row for each case and ensemble. */
final class MinorityTable {
    private static final Table TABLE = new Table()
            .left("case", 16)
            .left("server", 16)
            .right("voters", 0)
            .right("writes/s", 0)
            .right("healthy", 0)
            .right("p99", 7)
            .right("healthy", 0)
            .right("max", 5)
            .right("busy", 0)
            .right("rejoin", 0)
            .left("goal", 0);

    private MinorityTable() {}

    static String header(MinoritySettings settings) {
        return String.format(
                Locale.ROOT,
                "%,d writes of %,d bytes and %,d probes per second; %,d samples per phase (a p99 needs %,d)%n"
                        + "Slow link: %.1f Mbit/s. Synchronization: %,d MB over %.1f Mbit/s. Times in ms.%n%n%s",
                settings.writesPerSecond(),
                settings.writeBytes(),
                settings.probesPerSecond(),
                settings.duration().toMillis() * (settings.writesPerSecond() + settings.probesPerSecond()) / 1000,
                PhaseResult.MIN_SAMPLES,
                settings.slowBytesPerSecond() * 8 / 1e6,
                settings.treeBytes() / 1_000_000,
                settings.syncBytesPerSecond() * 8 / 1e6,
                TABLE.header());
    }

    static String row(String server, int voters, MinorityResult result) {
        return TABLE.row(
                result.of().label(),
                server,
                voters,
                Table.decimal(result.faulty().writesPerSecond(), 1),
                Table.decimal(result.healthy().writesPerSecond(), 1),
                Table.decimal(result.faulty().p99Millis(), 1),
                Table.decimal(result.healthy().p99Millis(), 1),
                Table.decimal(result.faulty().maxMillis(), 0),
                Table.decimal(result.busyShare() * 100, 0) + "%",
                result.rejoin().map(time -> Long.toString(time.toMillis())).orElse("-"),
                result.verdict());
    }
}
