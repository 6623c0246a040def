package io.matriarch.bench.report;

import java.util.Locale;

/** What the page shows: a row of the table or, where there is an axis, a curve. */
enum Figure {
    FIRST_WRITES_250(Section.YOUNG, "first 250 writes, one at a time", "ms"),
    FIRST_WRITES_500(Section.YOUNG, "writes 251 to 500", "ms"),
    FIRST_WRITES_750(Section.YOUNG, "writes 501 to 750", "ms"),
    FIRST_WRITES_1000(Section.YOUNG, "writes 751 to 1,000", "ms"),
    YOUNG_WRITES(Section.YOUNG, "writes 1 KiB, 16 clients × 64 under way, in the first 3 s", "/s"),
    YOUNG_SESSIONS(Section.YOUNG, "sessions opened, used and closed, in the first 3 s", "/s"),
    WRITES(Section.WARM, "writes 1 KiB, 16 clients × 64 under way", "/s"),
    READS(Section.WARM, "reads, the same", "/s"),
    MIX(Section.WARM, "nine reads to one write, the same", "/s"),
    ONE_WRITE_8_MEDIAN(Section.WARM, "one write at a time, 8 clients: median", "ms"),
    ONE_WRITE_8_P99(Section.WARM, "the same: 99 of 100 are faster", "ms"),
    ONE_WRITE_1_MEDIAN(Section.WARM, "one write at a time, 1 client: median", "ms"),
    ORDINARY_READS(Section.FRESH, "ordinary reads, 8 clients, one at a time", "/s"),
    FRESH_READS(Section.FRESH, "fresh reads, the same", "/s"),
    COLD_START(Section.FAULTS, "cold start of three servers until the first write", "ms"),
    KILL_3(Section.FAULTS, "kill -9 of the leader of 3 until the first write", "ms"),
    KILL_5(Section.FAULTS, "kill -9 of the leader of 5 until the first write", "ms"),
    RESTART_200K(Section.FAULTS, "restart of a server with 200,000 znodes until the first write", "ms"),
    RESTART_1M(Section.FAULTS, "restart of a server with 1,000,000 znodes until the first write", "ms"),
    RESTART_REAL(Section.FAULTS, "restart with 1,000,000 of real shape: paths of 115 characters, data of 46 B", "ms"),
    SNAPSHOT_PAUSE(Section.FAULTS, "longest wait of a writer while 1,000,000 znodes go into a snapshot", "ms"),
    CROWD_OPENED(Section.CROWDS, "5,000 sessions with an ephemeral znode and a watch, opened at once", "ms"),
    CROWD_BACK(Section.CROWDS, "all of them back, from the start of servers that had all been killed", "ms"),
    FAN_OUT(Section.CROWDS, "one change told to 5,000 watching clients", "ms"),
    ZNODE_BYTES(Section.MEMORY, "heap for a znode of 100 B, of 200,000", "B"),
    ZNODE_BYTES_1M(Section.MEMORY, "heap for a znode of 100 B, of 1,000,000", "B"),
    ZNODE_BYTES_REAL(Section.MEMORY, "heap for a znode in a tree of real shape", "B"),
    WATCH_BYTES(Section.MEMORY, "heap for each of 1,000,000 watches", "B"),
    SESSION_BYTES(Section.MEMORY, "heap for each of 10,000 idle sessions", "B"),
    SESSION_OUTSIDE_BYTES(Section.MEMORY, "memory outside the heap for each of them", "B"),
    CURVE_CLIENTS_WRITES("writes 1 KiB, one at a time in each client", "/s", "clients"),
    CURVE_CLIENTS_READS("reads 1 KiB, one at a time in each client", "/s", "clients"),
    CURVE_ZNODES_RESTART("restart of one server until the first write", "ms", "znodes"),
    CURVE_ZNODES_BYTES("heap for each znode of 100 B", "B", "znodes"),
    CURVE_WATCHES("one change told to all that watch it", "ms", "watches"),
    CURVE_VALUE_SIZE("writes, 8 clients, one at a time", "/s", "bytes of a value"),
    CURVE_SERVERS("writes 1 KiB, 16 clients × 16 under way", "/s", "servers");

    /** The table's parts, in order. */
    enum Section {
        YOUNG("Young: servers that have just started"),
        WARM("Warm: servers that have been busy for a while"),
        FRESH("Reads that are never stale"),
        FAULTS("Starts, faults and snapshots"),
        CROWDS("Crowds"),
        MEMORY("Memory"),
        CURVES("Curves");

        private final String title;

        Section(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }

    private final Section section;
    private final String title;
    private final String unit;
    private final String axis;

    Figure(Section section, String title, String unit) {
        this(section, title, unit, "");
    }

    Figure(String title, String unit, String axis) {
        this(Section.CURVES, title, unit, axis);
    }

    Figure(Section section, String title, String unit, String axis) {
        this.section = section;
        this.title = title;
        this.unit = unit;
        this.axis = axis;
    }

    /** The name in files: {@code first-writes-250}. */
    String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Section section() {
        return section;
    }

    String title() {
        return title;
    }

    /** {@code /s}, {@code ms} or {@code B}. */
    String unit() {
        return unit;
    }

    /** What grows along a curve; empty for a row of the table. */
    String axis() {
        return axis;
    }

    boolean isMoreBetter() {
        return unit.equals("/s");
    }
}
