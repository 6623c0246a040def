package io.matriarch.compat.parity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tracks the CPU time and the memory of one server across its restarts. */
final class ResourceUse {
    private static final long WINDOW_NANOS = 10_000_000_000L;
    private static final double TICKS_PER_SECOND = 100;
    private static final Pattern PEAK_RESIDENT = Pattern.compile("VmHWM:\\s+(\\d+) kB");

    private record Sample(long nanos, long ticks) {}

    private final Deque<Sample> window = new ArrayDeque<>();
    private long pid;
    private long processTicks;
    private long totalTicks;
    private long peakWindowTicks;
    private long peakKilobytes;

    /** Starts to measure a new process. No window includes two starts, because that would count against a faster rollout. */
    synchronized void follow(long next) {
        pid = next;
        processTicks = 0;
        window.clear();
        window.add(new Sample(System.nanoTime(), totalTicks));
    }

    synchronized void sample() {
        if (pid == 0) {
            return;
        }
        try {
            String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", 14);
            long ticks = Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
            totalTicks += ticks - processTicks;
            processTicks = ticks;
            Matcher resident = PEAK_RESIDENT.matcher(Files.readString(Path.of("/proc/" + pid + "/status")));
            peakKilobytes = Math.max(peakKilobytes, resident.find() ? Long.parseLong(resident.group(1)) : 0);
        } catch (IOException exited) {
            pid = 0;
        }
        long now = System.nanoTime();
        window.add(new Sample(now, totalTicks));
        window.removeIf(sample -> now - sample.nanos() > WINDOW_NANOS);
        peakWindowTicks =
                Math.max(peakWindowTicks, totalTicks - window.getFirst().ticks());
    }

    synchronized double cpuSeconds() {
        return totalTicks / TICKS_PER_SECOND;
    }

    synchronized double peakCpuPercent() {
        return 100 * (peakWindowTicks / TICKS_PER_SECOND) / (WINDOW_NANOS / 1e9);
    }

    synchronized double peakMegabytes() {
        return peakKilobytes / 1024.0;
    }
}
