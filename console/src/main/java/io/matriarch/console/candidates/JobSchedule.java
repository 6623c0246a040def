package io.matriarch.console.candidates;

import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The schedule of a job, as its latest leader has recorded it.
 *
 * @param text null if the schedule is the application's own code, or cannot be read
 * @param next the first scheduled time that was neither started nor skipped; null if that is unknown
 */
record JobSchedule(@Nullable String text, @Nullable Instant next) {
    private static final int MAX_TEXT_CHARS = 200;

    static JobSchedule read(ZooKeeper client, String job) throws KeeperException, InterruptedException {
        String text = textOf(client, ZnodePath.childOf(job, "schedule"));
        return new JobSchedule(
                text.isEmpty() || text.length() > MAX_TEXT_CHARS ? null : text,
                nextIn(textOf(client, ZnodePath.childOf(job, "next"))));
    }

    /** A position starts with the last settled time and the next one, which is {@link Instant#MAX} after the schedule has ended. */
    private static @Nullable Instant nextIn(String position) {
        String[] fields = position.split(" ", 3);
        try {
            Instant next = fields.length < 2 ? Instant.MAX : Instant.parse(fields[1]);
            return next.equals(Instant.MAX) ? null : next;
        } catch (DateTimeParseException e) {
            return null;
        }
    }

    private static String textOf(ZooKeeper client, String path) throws KeeperException, InterruptedException {
        try {
            byte[] data = client.getData(path, false, null);
            return data == null ? "" : new String(data, StandardCharsets.UTF_8);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            return "";
        }
    }
}
