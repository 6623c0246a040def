package io.matriarch.supervisor.elect;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Restores the blocked and ignored signals of {@code elect}'s caller, which the launcher records. The JVM changes both. Neither Java nor
 * a shell can set a mask, so this needs env of GNU coreutils 8.31 or later.
 */
final class CallerSignals {
    private static final int PROBE_SECONDS = 5;

    private CallerSignals() {}

    /** Returns the options for the program {@code env}, or none if it rejects them. {@code stopSignal} is never blocked or ignored. */
    static List<String> options(String env, String stopSignal) {
        String ignored = System.getProperty("matriarch.caller.ignoredSignals", "");
        List<String> options = new ArrayList<>();
        options.add(ignored.isEmpty() ? "--default-signal=QUIT" : "--default-signal");
        add(options, "--ignore-signal=", ignored);
        add(options, "--block-signal=", System.getProperty("matriarch.caller.blockedSignals", ""));
        options.add("--default-signal=" + stopSignal);
        return accepts(env, options) ? options : List.of();
    }

    private static void add(List<String> options, String option, String hexMask) {
        BigInteger mask = new BigInteger("0" + hexMask, 16);
        String numbers = IntStream.rangeClosed(1, mask.bitLength())
                .filter(signal -> mask.testBit(signal - 1) && signal != 32 && signal != 33) // the C library's own
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(","));
        if (!numbers.isEmpty()) {
            options.add(option + numbers);
        }
    }

    private static boolean accepts(String env, List<String> options) {
        List<String> line = new ArrayList<>(List.of(env));
        line.addAll(options);
        line.add(env);
        try {
            Process probe = new ProcessBuilder(line)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return probe.waitFor(PROBE_SECONDS, TimeUnit.SECONDS) && probe.exitValue() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
