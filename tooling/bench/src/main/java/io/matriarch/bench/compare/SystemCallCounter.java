package io.matriarch.bench.compare;

import io.matriarch.bench.run.ExternalCommand;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts all system calls of some processes with {@code perf}. strace would slow down the servers, and so enlarge their batches. */
final class SystemCallCounter implements AutoCloseable {
    private static final String EVENT = "raw_syscalls:sys_enter";
    private static final Pattern COUNT = Pattern.compile("(?m)^(\\d+),," + EVENT);

    private final ExternalCommand perf;

    /** Returns when counting has started. perf counts while its child runs, and the child runs until its input is closed. */
    SystemCallCounter(List<Long> pids) throws IOException {
        String list = pids.stream().map(String::valueOf).collect(Collectors.joining(","));
        perf = new ExternalCommand(
                "perf", "stat", "-x,", "-e", EVENT, "-p", list, "--", "sh", "-c", "echo counting; exec cat");
        try {
            perf.awaitLine("counting");
        } catch (IOException e) {
            perf.close();
            throw e;
        }
    }

    long stop() throws IOException, InterruptedException {
        return parse(perf.finish(line -> {}));
    }

    static long parse(String output) throws IOException {
        Matcher count = COUNT.matcher(output);
        if (!count.find()) {
            throw new IOException("perf printed no count: " + output.strip());
        }
        return Long.parseLong(count.group(1));
    }

    @Override
    public void close() {
        perf.close();
    }
}
