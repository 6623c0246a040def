package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;

/** Describes the leader's schedule in {@code PATH/schedule}, for operators. No instance depends on it, so a rejected write is ignored. */
final class ScheduleRecord {
    private ScheduleRecord() {}

    static void store(Session session, String job, Schedule schedule, Op guard)
            throws KeeperException, InterruptedException {
        BlockingRequests calls = new BlockingRequests(session);
        String path = job + "/schedule";
        String text = describe(schedule);
        Optional<BlockingRequests.Znode> stored;
        try {
            stored = calls.read(path);
        } catch (KeeperException.NoAuthException e) {
            return;
        }
        if (!stored.map(BlockingRequests.Znode::text).orElse("").equals(text)) {
            byte[] content = text.getBytes(StandardCharsets.UTF_8);
            calls.multi(List.of(
                    guard,
                    stored.isPresent()
                            ? Op.setData(path, content, -1)
                            : Op.create(path, content, session.acl(), CreateMode.PERSISTENT)));
        }
    }

    /** Returns "" for a schedule that is the application's own code. */
    private static String describe(Schedule schedule) {
        return switch (schedule) {
            case Cron cron -> cron.expression() + " (" + cron.zone().getId() + ")";
            case FixedRate(long millis) ->
                "every "
                        + Duration.ofMillis(millis)
                                .toString()
                                .substring("PT".length())
                                .toLowerCase(Locale.ROOT);
            default -> "";
        };
    }
}
