package io.matriarch.candidate.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Schedule;
import io.matriarch.junit.ReleaseTier;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares random cron expressions with a model of the cron daemon, in the days around clock changes. The model wakes up every minute and
 * reads only the local time, as the daemon does. It knows nothing about transitions and parses no text.
 */
@ReleaseTier
class CronModelTest {
    private static final int EXPRESSIONS = 150;
    private static final Duration MARGIN = Duration.ofDays(2);
    private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat", "sun");

    /** The text of a field and the values that it was generated from. */
    private record Field(String text, Set<Integer> values) {
        boolean isStar() {
            return text.startsWith("*");
        }
    }

    private record Entry(Field minute, Field hour, Field day, Field month, Field weekday) {
        String text() {
            return String.join(" ", minute.text, hour.text, day.text, month.text, weekday.text);
        }

        boolean matches(long localMinute) {
            LocalDateTime time = LocalDateTime.ofEpochSecond(localMinute * 60, 0, ZoneOffset.UTC);
            int dayOfWeek = time.getDayOfWeek().getValue();
            boolean byWeek = weekday.values.contains(dayOfWeek) || weekday.values.contains(dayOfWeek % 7);
            boolean byMonth = day.values.contains(time.getDayOfMonth());
            boolean needsBoth = day.isStar() || weekday.isStar();
            return minute.values.contains(time.getMinute())
                    && hour.values.contains(time.getHour())
                    && month.values.contains(time.getMonthValue())
                    && (needsBoth ? (byWeek && byMonth) : (byWeek || byMonth));
        }
    }

    @ParameterizedTest(name = "{0} in {1}: {2}")
    @CsvSource({
        "Europe/Berlin,       2024, one hour",
        "America/New_York,    2024, one hour",
        "Australia/Lord_Howe, 2024, half an hour",
        "Pacific/Chatham,     2024, at 02:45",
        "Antarctica/Troll,    2024, two hours",
        "America/Havana,      2024, midnight is skipped and repeated",
        "America/Sao_Paulo,   2017, the last hour of a day is repeated",
        "America/St_Johns,    2006, at 00:01 and back into the previous day",
        "Antarctica/Casey,    2018, three hours",
        "Pacific/Apia,        2011, a whole day is skipped",
        "Pacific/Kwajalein,   1969, 23 hours are repeated"
    })
    void schedule_isDueWhenTheDaemonRunsTheJob(ZoneId zone, int year, String change) {
        Random random = new Random(zone.getId().hashCode() + Long.getLong("matriarch.seed", 0));
        List<ZoneOffsetTransition> transitions = transitions(zone, year);
        assertThat(transitions).as(change).isNotEmpty();
        for (ZoneOffsetTransition transition : transitions) {
            for (int i = 0; i < EXPRESSIONS; i++) {
                compare(entry(random, transition.getDateTimeBefore()), zone, transition.getInstant(), random);
            }
        }
    }

    private static List<ZoneOffsetTransition> transitions(ZoneId zone, int year) {
        List<ZoneOffsetTransition> found = new ArrayList<>();
        ZoneOffsetTransition next = zone.getRules().nextTransition(Instant.parse(year + "-01-01T00:00:00Z"));
        while (next != null && next.getDateTimeBefore().getYear() == year) {
            found.add(next);
            next = zone.getRules().nextTransition(next.getInstant());
        }
        return found;
    }

    private static void compare(Entry entry, ZoneId zone, Instant change, Random random) {
        Instant start = change.minus(MARGIN);
        Instant end = change.plus(MARGIN);
        NavigableSet<Instant> runs = runDaemon(entry, zone, start, end);
        Schedule schedule = Schedule.cron(entry.text(), zone);
        List<Instant> probes = new ArrayList<>(runs);
        probes.addAll(List.of(start, change.minusNanos(1), change, change.plusNanos(1)));
        for (int i = 0; i < 20; i++) {
            probes.add(change.plusMillis(random.nextLong(-4 * 3_600_000, 4 * 3_600_000)));
        }
        for (Instant after : probes) {
            Instant next = schedule.next(after);
            assertThat(next.isAfter(end) ? null : next)
                    .as("'%s' after %s", entry.text(), after.atZone(zone))
                    .isEqualTo(runs.higher(after));
        }
    }

    /** Returns the minutes after {@code start} in which cron(8) starts the job. */
    private static NavigableSet<Instant> runDaemon(Entry entry, ZoneId zone, Instant start, Instant end) {
        NavigableSet<Instant> runs = new TreeSet<>();
        boolean isWildcard = entry.minute.isStar() || entry.hour.isStar();
        long handled = localMinute(start, zone);
        for (Instant now = start.plusSeconds(60); !now.isAfter(end); now = now.plusSeconds(60)) {
            long clock = localMinute(now, zone);
            if (isWildcard || Math.abs(clock - handled) > 180) {
                handled = clock - 1;
            }
            while (handled < clock) {
                handled++;
                if (entry.matches(handled)) {
                    runs.add(now);
                }
            }
        }
        return runs;
    }

    private static long localMinute(Instant time, ZoneId zone) {
        return Math.floorDiv(LocalDateTime.ofInstant(time, zone).toEpochSecond(ZoneOffset.UTC), 60);
    }

    /** Generates an expression that is likely to match near {@code change}. */
    private static Entry entry(Random random, LocalDateTime change) {
        return new Entry(
                field(random, 0, 59, random.nextInt(4) * 15, List.of()),
                field(random, 0, 23, (change.getHour() + 23 + random.nextInt(3)) % 24, List.of()),
                random.nextBoolean() ? star(1, 31, 1) : field(random, 1, 31, change.getDayOfMonth(), List.of()),
                random.nextBoolean() ? star(1, 12, 1) : field(random, 1, 12, change.getMonthValue(), List.of()),
                random.nextBoolean()
                        ? star(0, 7, 1)
                        : field(random, 0, 7, change.getDayOfWeek().getValue(), DAYS));
    }

    private static Field star(int min, int max, int step) {
        return range(step == 1 ? "*" : "*/" + step, min, max, step);
    }

    private static Field range(String text, int from, int to, int step) {
        Set<Integer> values = new HashSet<>();
        for (int value = from; value <= to; value += step) {
            values.add(value);
        }
        return new Field(text, values);
    }

    private static Field field(Random random, int min, int max, int likely, List<String> names) {
        int step = random.nextBoolean() ? 1 : random.nextInt(2, 6);
        int from = random.nextInt(min, max);
        int to = random.nextInt(from, max + 1);
        // As a name, 0-7 would read sun-sun, which is one day.
        String ends = names.isEmpty() || from == 0 ? from + "-" + to : names.get(from) + "-" + names.get(to);
        return switch (random.nextInt(4)) {
            case 0 -> star(min, max, step);
            case 1 -> {
                Field list = range(likely + "," + ends + (step == 1 ? "" : "/" + step), from, to, step);
                list.values.add(likely);
                yield list;
            }
            default -> new Field(Integer.toString(likely), Set.of(likely));
        };
    }
}
