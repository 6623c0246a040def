package io.matriarch.bench.compare;

import io.matriarch.bench.run.ExternalCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The heap bytes that each live thread has allocated. They come from a thread dump, because attaching a JMX agent would open a port and
 * load classes, which discards compiled code.
 */
record AllocatedBytes(Map<String, Long> byThread) {
    private static final Pattern THREAD = Pattern.compile(" allocated=(\\d+)([BKMG]) .* nid=(\\w+)");

    static AllocatedBytes of(List<Long> pids) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Map<String, Long> all = new HashMap<>();
        for (long pid : pids) {
            all.putAll(parse(pid, ExternalCommand.run(jcmd, Long.toString(pid), "Thread.print", "-e")).byThread);
        }
        return new AllocatedBytes(all);
    }

    static AllocatedBytes parse(long pid, String dump) throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        Matcher thread = THREAD.matcher(dump);
        while (thread.find()) {
            if (thread.group(2).equals("G")) {
                throw new IOException("jcmd rounds to gigabytes after so long a round; use fewer --pairs");
            }
            bytes.put(
                    pid + "/" + thread.group(3),
                    Long.parseLong(thread.group(1)) << (10 * "BKM".indexOf(thread.group(2))));
        }
        if (bytes.isEmpty()) {
            throw new IOException("this JVM's thread dump has no allocation counts");
        }
        return new AllocatedBytes(bytes);
    }

    long since(AllocatedBytes earlier) {
        return byThread.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - earlier.byThread.getOrDefault(thread.getKey(), 0L))
                .sum();
    }
}
