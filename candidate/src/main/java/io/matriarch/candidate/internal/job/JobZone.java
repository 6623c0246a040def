package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/**
 * Gives a cron job one time zone. Each leader stores a zone that its schedule names. The zone of a host is stored only if the job has none,
 * and otherwise the stored one applies.
 */
final class JobZone {
    private final Session session;
    private final String path;
    private final Schedule schedule;
    private final boolean isOfHost;

    /** The zone that this instance has last led with. */
    private volatile @Nullable ZoneId used;

    JobZone(Session session, String path, Schedule schedule) {
        this.session = session;
        this.path = path;
        this.schedule = schedule;
        this.isOfHost = schedule instanceof ZonedSchedule zoned && isOfHost(zoned.zone());
    }

    /** {@code systemDefault} returns one cached object and {@code ZoneId.of} a new one, so a named zone is named on every host. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOfHost(ZoneId zone) {
        return zone == ZoneId.systemDefault();
    }

    /** Returns the schedule in the job's zone. Only the leader calls this. */
    Schedule resolve() throws KeeperException, InterruptedException {
        if (!(schedule instanceof ZonedSchedule zoned)) {
            return schedule;
        }
        BlockingRequests calls = new BlockingRequests(session);
        String zonePath = path + "/zone";
        ZoneId last = used;
        String own = (last == null ? zoned.zone() : last).getId();
        byte[] content = own.getBytes(StandardCharsets.UTF_8);
        String stored = calls.create(zonePath, content, CreateMode.PERSISTENT)
                ? own
                : calls.read(zonePath).map(znode -> znode.text().strip()).orElse(own);
        if (!isOfHost) {
            if (!stored.equals(own)) {
                calls.multi(List.of(Op.setData(zonePath, content, -1))).isOk(Code.NONODE);
            }
            return schedule;
        }
        ZoneId zone = parse(zonePath, stored);
        if (!zone.equals(last) && !zone.getRules().equals(zoned.zone().getRules())) {
            session.warn("The job at " + path + " runs in its stored time zone " + zone + ", not in this host's zone "
                    + zoned.zone() + ". To choose its zone, name one in the schedule by its ID.");
        }
        used = zone;
        return zoned.withZone(zone);
    }

    private static ZoneId parse(String zonePath, String text) {
        try {
            return ZoneId.of(text);
        } catch (DateTimeException e) {
            throw new IllegalStateException(
                    "Unknown time zone '" + text + "' in " + zonePath + ". Name a zone in the schedule", e);
        }
    }
}
