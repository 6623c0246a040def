package io.matriarch.storage;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.RepairMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Reads intact records for a damaged peer (DISK-12). This server's own log may be damaged elsewhere. */
final class RepairSource {
    private final FileSystem files;
    private final DataDirLayout layout;
    private final DurableMarks marks;

    RepairSource(FileSystem files, DataDirLayout layout, DurableMarks marks) {
        this.files = files;
        this.layout = layout;
        this.marks = marks;
    }

    /** Responds with what this server can prove. A read error makes the records unavailable. */
    RepairMessage.Response respond(RepairMessage.Request request) {
        Zxid before = request.before();
        try {
            if (before.counter() > 1) {
                return records(request, new Zxid(before.value() - 1));
            }
            Zxid known = marks.predecessorOf(before);
            return new RepairMessage.Response(before, known == null ? findPredecessor(before) : known, List.of());
        } catch (IOException e) {
            return RepairMessage.Response.unavailable(before);
        }
    }

    private RepairMessage.Response records(RepairMessage.Request request, Zxid wanted) throws IOException {
        Batch batch = new Batch(request.after(), wanted);
        List<NumberedFile> logs = LogCursor.logsFrom(layout.logs(), wanted);
        if (!logs.isEmpty()) {
            scan(logs.get(0), batch);
        }
        return batch.last.equals(wanted)
                ? new RepairMessage.Response(request.before(), wanted, List.copyOf(batch.records))
                : RepairMessage.Response.unavailable(request.before());
    }

    /** The record that directly precedes {@code first} on disk, with no damage and no possible gap between the two. */
    private Zxid findPredecessor(Zxid first) throws IOException {
        List<NumberedFile> logs = LogCursor.logsFrom(layout.logs(), new Zxid(first.value() - 1));
        if (logs.isEmpty() || !first.isAfter(logs.get(0).zxid())) {
            return Zxid.NONE;
        }
        Adjacency adjacency = new Adjacency(first);
        scan(logs.get(0), adjacency);
        if (adjacency.isFound) {
            return adjacency.previous;
        }
        // Between two files, a snapshot from a leader may have left a gap.
        ContiguityMarker contiguity = new ContiguityMarker(files, layout);
        contiguity.load();
        boolean isNextFile = logs.size() > 1 && logs.get(1).zxid().equals(first);
        boolean isContiguous =
                !contiguity.start().equals(Zxid.NONE) && !contiguity.start().isAfter(adjacency.previous);
        return isNextFile && isContiguous ? adjacency.previous : Zxid.NONE;
    }

    private void scan(NumberedFile log, LogScan.Visitor visitor) throws IOException {
        LogScan.read(files, new StoredFile(log.directory(), log.name(), log.zxid()), visitor);
    }

    /** Collects the consecutive records that end with the wanted one. */
    private static final class Batch implements LogScan.Visitor {
        private final Zxid after;
        private final Zxid wanted;
        private final Deque<Bytes> records = new ArrayDeque<>();
        private long bytes;
        private Zxid last = Zxid.NONE;

        Batch(Zxid after, Zxid wanted) {
            this.after = after;
            this.wanted = wanted;
        }

        @Override
        public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
            Zxid zxid = entry.zxid();
            if (zxid.isAfter(after) && zxid.isAfter(last) && !zxid.isAfter(wanted)) {
                if (!zxid.equals(last.next())) {
                    records.clear();
                    bytes = 0;
                }
                last = zxid;
                records.addLast(entry.payload());
                bytes += entry.payload().length();
                while (bytes > RepairMessage.BATCH_BYTES && records.size() > 1) {
                    bytes -= records.removeFirst().length();
                }
            }
            return wanted.isAfter(zxid);
        }

        @Override
        public void takeDamage(LogScan.Damage damage) {
            // The next record's zxid shows whether anything is missing.
        }
    }

    /** Tracks the record directly before a given one. */
    private static final class Adjacency implements LogScan.Visitor {
        private final Zxid first;
        private Zxid previous = Zxid.NONE;
        private boolean isFound;

        Adjacency(Zxid first) {
            this.first = first;
        }

        @Override
        public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
            if (first.isAfter(entry.zxid())) {
                previous = entry.zxid();
                return true;
            }
            isFound = first.equals(entry.zxid());
            previous = isFound ? previous : Zxid.NONE;
            return false;
        }

        @Override
        public void takeDamage(LogScan.Damage damage) {
            previous = Zxid.NONE;
        }
    }
}
