package io.matriarch.bench.report.result;

/** A row of the report. */
public enum ReportMetric {
    YOUNG_WRITES(Section.COLD, "1 KiB writes, 16 clients × 64 in flight, first 3 s", "/s"),
    YOUNG_READS(Section.COLD, "1 KiB reads, 16 clients × 64 in flight, first 3 s", "/s"),
    YOUNG_SESSIONS(Section.COLD, "sessions opened, used and closed, first 3 s", "/s"),
    WRITES(Section.WARM, "1 KiB writes, 16 clients × 64 in flight", "/s"),
    READS(Section.WARM, "1 KiB reads, 16 clients × 64 in flight", "/s"),
    MIX(Section.WARM, "90% reads and 10% writes, 16 clients × 64 in flight", "/s"),
    ONE_WRITE_8_MEDIAN(Section.WARM, "write latency, 8 clients × 1 in flight: p50", "ms"),
    ONE_WRITE_8_P99(Section.WARM, "write latency, 8 clients × 1 in flight: p99", "ms"),
    ONE_WRITE_1_MEDIAN(Section.WARM, "write latency, 1 client × 1 in flight: p50", "ms"),
    ORDINARY_READS(Section.LINEARIZABLE_READS, "ordinary reads, 8 clients × 1 in flight", "/s"),
    FRESH_READS(Section.LINEARIZABLE_READS, "linearizable reads, 8 clients × 1 in flight", "/s"),
    COLD_START(Section.FAULTS, "cold start of three servers until the first write", "ms"),
    KILL_3(Section.FAULTS, "failover after kill -9 of the leader, 3 servers", "ms"),
    KILL_5(Section.FAULTS, "failover after kill -9 of the leader, 5 servers", "ms"),
    RESTART_200K(Section.FAULTS, "restart of a server with 200,000 znodes until the first write", "ms"),
    RESTART_1M(Section.FAULTS, "restart of a server with 1,000,000 znodes until the first write", "ms"),
    RESTART_REAL(Section.FAULTS, "restart with 1,000,000 realistic znodes (115-character paths, 46 B data)", "ms"),
    SNAPSHOT_PAUSE(Section.FAULTS, "maximum write latency during a snapshot of 1,000,000 znodes", "ms"),
    CROWD_OPENED(Section.MANY_CLIENTS, "open 5,000 sessions, each with an ephemeral znode and a watch", "ms"),
    CROWD_BACK(Section.MANY_CLIENTS, "resume 5,000 sessions after killing and restarting all servers", "ms"),
    FAN_OUT(Section.MANY_CLIENTS, "notify 5,000 watchers of one change", "ms"),
    ZNODE_BYTES(Section.MEMORY, "heap per 100 B znode, 200,000 znodes", "B"),
    ZNODE_BYTES_1M(Section.MEMORY, "heap per 100 B znode, 1,000,000 znodes", "B"),
    ZNODE_BYTES_REAL(Section.MEMORY, "heap per znode in a realistic tree", "B"),
    WATCH_BYTES(Section.MEMORY, "heap per watch, 1,000,000 watches", "B"),
    SESSION_BYTES(Section.MEMORY, "heap per idle session, 10,000 sessions", "B"),
    SESSION_OUTSIDE_BYTES(Section.MEMORY, "off-heap memory per idle session, 10,000 sessions", "B");

    /** The sections of the report, in order. */
    public enum Section {
        COLD("Freshly started servers"),
        WARM("Warmed-up servers"),
        LINEARIZABLE_READS("Linearizable reads"),
        FAULTS("Startup, failover and snapshots"),
        MANY_CLIENTS("Many clients"),
        MEMORY("Memory");

        private final String title;

        Section(String title) {
            this.title = title;
        }

        public String title() {
            return title;
        }
    }

    private final Section section;
    private final String title;
    private final String unit;

    ReportMetric(Section section, String title, String unit) {
        this.section = section;
        this.title = title;
        this.unit = unit;
    }

    public Section section() {
        return section;
    }

    public String title() {
        return title;
    }

    /** {@code /s}, {@code ms} or {@code B}. */
    public String unit() {
        return unit;
    }
}
