package io.matriarch.backup.archive;

import io.matriarch.server.json.Json;
import io.matriarch.storage.BackupGuard;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code manifest.json} of a backup, which lists the snapshots and logs in {@code version-2}.
 *
 * <p>A reader uses only the listed files. Snapshots are exact, never fuzzy, and logs hold only committed transactions. A log continues the
 * history only at its {@link Log#previous} zxid: the zxids alone do not show a gap between two epochs.
 *
 * <p>The manifest and the files can differ in age, because the backup may be running or may have been copied while it ran. The last log can
 * therefore be longer than listed and end in a partial record. In a copy, the newest files can also be shorter than listed, or missing.
 *
 * @param ensemble the ensemble that was backed up last; {@link EnsembleId#NONE} for ZooKeeper
 * @param currentMillis the last time, by the backup's clock, at which the backup held all committed transactions; 0 if it never did
 * @param snapshots the snapshots, oldest first
 * @param logs the logs, oldest first
 * @param expired the files that await deletion, each with the time at which it left the lists
 * @param retainMillis the retention period; {@link #NO_RETENTION} in a backup of the first release, which did not store it
 */
public record BackupManifest(
        EnsembleId ensemble,
        long currentMillis,
        List<Snapshot> snapshots,
        List<Log> logs,
        Map<String, Long> expired,
        long retainMillis) {
    public static final long NO_RETENTION = -1;

    public static final String FILE_NAME = BackupGuard.MANIFEST;

    /** The subdirectory that holds the snapshots and logs. */
    public static final String DATA_DIRECTORY = "version-2";

    /** The manifest of a backup that has no data yet. */
    public static final BackupManifest EMPTY =
            new BackupManifest(EnsembleId.NONE, 0, List.of(), List.of(), Map.of(), NO_RETENTION);

    private static final int FORMAT = 1;
    private static final int HEX = 16;
    private static final long MAX_BYTES = 64L << 20;
    private static final Pattern DATA_FILE = Pattern.compile("(snapshot|log)\\.[0-9a-f]{1,16}");

    /**
     * A snapshot of the tree after exactly {@code zxid}.
     *
     * @param timeMillis a time at which the tree had this state
     * @param takenMillis the time of the snapshot by the backup's clock
     * @param modifiedMillis the newest mtime in the tree, which is by the servers' clock
     */
    public record Snapshot(Zxid zxid, long timeMillis, long sizeBytes, long takenMillis, long modifiedMillis) {
        public String name() {
            return "snapshot." + Long.toHexString(zxid.value());
        }
    }

    /**
     * A log with the transactions from {@code first} to at least {@code last}, without a gap.
     *
     * @param previous the state that {@code first} applies to: the last zxid of the previous log, or the zxid of a snapshot
     * @param lastMillis the time in the header of {@code last}
     * @param sizeBytes the offset of the end of {@code last}
     */
    public record Log(Zxid previous, Zxid first, Zxid last, long lastMillis, long sizeBytes) {
        public String name() {
            return "log." + Long.toHexString(first.value());
        }
    }

    public BackupManifest {
        snapshots = List.copyOf(snapshots);
        logs = List.copyOf(logs);
        expired = Map.copyOf(expired);
    }

    /** Returns a manifest of the same backup with other files. */
    public BackupManifest withFiles(
            List<Snapshot> otherSnapshots, List<Log> otherLogs, Map<String, Long> otherExpired) {
        return new BackupManifest(ensemble, currentMillis, otherSnapshots, otherLogs, otherExpired, retainMillis);
    }

    /** Returns whether {@code directory} has a manifest, which distinguishes a backup from a data directory. */
    public static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(FILE_NAME));
    }

    /** Returns whether {@code name} is one that a backup gives to a snapshot or a log. */
    public static boolean isDataFile(String name) {
        return DATA_FILE.matcher(name).matches();
    }

    /** Returns the newest zxid that is listed, or {@link Zxid#NONE}. */
    public Zxid lastZxid() {
        Zxid snapshot = snapshots.isEmpty()
                ? Zxid.NONE
                : snapshots.get(snapshots.size() - 1).zxid();
        Zxid log = logs.isEmpty() ? Zxid.NONE : logs.get(logs.size() - 1).last();
        return log.isAfter(snapshot) ? log : snapshot;
    }

    /**
     * Reads the manifest of the backup in {@code directory}.
     *
     * @throws IOException if it is unreadable, invalid or from a newer release; the message names the file and the fix
     */
    public static BackupManifest read(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        try {
            require(Files.size(file) <= MAX_BYTES, "it is larger than " + MAX_BYTES + " bytes");
            JsonNode root = Json.MAPPER
                    .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(Files.readAllBytes(file));
            long format = number(root, "format");
            if (format > FORMAT) {
                throw new IOException(file + " has format " + format + ", but this release reads only format " + FORMAT
                        + ". Use the release that wrote the backup, or a newer one.");
            }
            return parse(root);
        } catch (JacksonException e) {
            throw invalid(file, "it is truncated or is not JSON", e);
        } catch (IllegalArgumentException e) {
            throw invalid(file, String.valueOf(e.getMessage()), e);
        }
    }

    private static IOException invalid(Path file, String why, Exception cause) {
        return new IOException(
                file + " is not a valid backup manifest: " + why + ". Copy it again from the original backup.", cause);
    }

    private static BackupManifest parse(JsonNode root) {
        List<Snapshot> snapshots = new ArrayList<>();
        Zxid before = Zxid.NONE;
        for (JsonNode one : array(root, "snapshots")) {
            long timeMillis = number(one, "timeMillis");
            Snapshot snapshot = new Snapshot(
                    zxid(one, "zxid"),
                    timeMillis,
                    number(one, "sizeBytes"),
                    numberOr(one, "takenMillis", timeMillis),
                    numberOr(one, "modifiedMillis", timeMillis));
            require(snapshot.zxid().isAfter(before), snapshot.name() + " is out of order");
            before = snapshot.zxid();
            snapshots.add(snapshot);
        }
        List<Log> logs = new ArrayList<>();
        before = Zxid.NONE;
        for (JsonNode one : array(root, "logs")) {
            Log log = new Log(
                    zxid(one, "previous"),
                    zxid(one, "first"),
                    zxid(one, "last"),
                    number(one, "lastMillis"),
                    number(one, "sizeBytes"));
            require(
                    !before.isAfter(log.previous())
                            && log.first().isAfter(log.previous())
                            && !log.first().isAfter(log.last()),
                    log.name() + " is out of order");
            before = log.last();
            logs.add(log);
        }
        Map<String, Long> expired = new TreeMap<>();
        for (JsonNode one : array(root, "expired")) {
            String name = one.path("file").asString("");
            require(isDataFile(name), "'" + name + "' is not the name of a snapshot or log");
            expired.put(name, number(one, "timeMillis"));
        }
        return new BackupManifest(
                new EnsembleId(hex(root, "ensembleId", "")),
                number(root, "currentMillis"),
                snapshots,
                logs,
                expired,
                numberOr(root, "retainMillis", NO_RETENTION));
    }

    /** Returns the content of the file. */
    public String toJson() {
        ObjectNode root = Json.MAPPER.createObjectNode();
        root.put("format", FORMAT).put("ensembleId", ensemble.toString()).put("currentMillis", currentMillis);
        if (retainMillis != NO_RETENTION) {
            root.put("retainMillis", retainMillis);
        }
        ArrayNode snapshotArray = root.putArray("snapshots");
        for (Snapshot snapshot : snapshots) {
            snapshotArray
                    .addObject()
                    .put("file", snapshot.name())
                    .put("zxid", snapshot.zxid().toString())
                    .put("timeMillis", snapshot.timeMillis())
                    .put("sizeBytes", snapshot.sizeBytes())
                    .put("takenMillis", snapshot.takenMillis())
                    .put("modifiedMillis", snapshot.modifiedMillis());
        }
        ArrayNode logArray = root.putArray("logs");
        for (Log log : logs) {
            logArray.addObject()
                    .put("file", log.name())
                    .put("previous", log.previous().toString())
                    .put("first", log.first().toString())
                    .put("last", log.last().toString())
                    .put("lastMillis", log.lastMillis())
                    .put("sizeBytes", log.sizeBytes());
        }
        ArrayNode expiredArray = root.putArray("expired");
        new TreeMap<>(expired)
                .forEach((name, millis) ->
                        expiredArray.addObject().put("file", name).put("timeMillis", millis));
        return root.toPrettyString() + "\n";
    }

    private static JsonNode array(JsonNode parent, String field) {
        require(parent.path(field).isArray(), "'" + field + "' is missing or is not an array");
        return parent.path(field);
    }

    private static long number(JsonNode parent, String field) {
        JsonNode node = parent.path(field);
        require(
                node.isIntegralNumber() && node.canConvertToLong() && node.longValue() >= 0,
                "'" + field + "' is missing or is not a non-negative integer");
        return node.longValue();
    }

    private static long numberOr(JsonNode parent, String field, long absent) {
        return parent.has(field) ? number(parent, field) : absent;
    }

    private static Zxid zxid(JsonNode parent, String field) {
        return new Zxid(hex(parent, field, "0x"));
    }

    private static long hex(JsonNode parent, String field, String prefix) {
        String text = parent.path(field).asString("");
        require(text.matches(prefix + "[0-9a-f]{1,16}"), "'" + field + "' is missing or is not hexadecimal");
        return Long.parseUnsignedLong(text.substring(prefix.length()), HEX);
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
