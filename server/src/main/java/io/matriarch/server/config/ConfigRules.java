package io.matriarch.server.config;

import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the values of a configuration, whether it was read from a file or built in code. */
final class ConfigRules {
    /** One hour. This keeps derived timeouts of up to 20 ticks from overflowing. */
    private static final int MAX_TICK_MILLIS = 3_600_000;

    /** The size of a connect request. With a lower limit, no client could connect. */
    private static final int LEAST_FRAME_BYTES = 45;

    private ConfigRules() {}

    /**
     * Validates {@code values}.
     *
     * @throws ConfigException listing every invalid value
     */
    static void require(ConfigValues values) {
        List<String> problems = new ArrayList<>();
        check(values, (key, text) -> problems.add(key + ": " + text));
        if (!problems.isEmpty()) {
            throw new ConfigException("This configuration", problems, false);
        }
    }

    static void check(ConfigValues values, ConfigErrorSink complaints) {
        new DirectoryRules(complaints, DirectoryRules::isUsable).check(values);
        checkNumbers(values, complaints);
        checkSessionTimeouts(values, complaints);
        EnsembleRules.check(values, complaints);
        ElectionRules.check(values, complaints);
        new PortRules(values, complaints).check();
        for (String word : values.fourLetterWords) {
            if (!word.equals("*") && word.length() != 4) {
                complaints.add(
                        "4lw.commands.whitelist", "'" + word + "' is not a four-letter word; use * to allow" + " all");
            }
        }
    }

    private static void checkNumbers(ConfigValues values, ConfigErrorSink complaints) {
        if (values.tickMillis < 1 || values.tickMillis > MAX_TICK_MILLIS) {
            complaints.add("tickTime", "must be from 1 to " + MAX_TICK_MILLIS + " ms");
        } else if (!values.members.isEmpty()) {
            checkTicks("initLimit", values.initLimit, values.tickMillis, complaints);
            checkTicks("syncLimit", values.syncLimit, values.tickMillis, complaints);
        }
        atLeast(0, "maxClientCnxns", values.maxClientConnections, complaints);
        atLeast(0, "maxCnxns", values.maxConnections, complaints);
        atLeast(2, "snapCount", values.snapCount, complaints);
        atLeast(0, "electionPortBindRetry", values.electionPortBindRetry, complaints);
        atLeast(1, "cnxTimeout", values.connectTimeoutMillis, complaints);
        atLeast(LEAST_FRAME_BYTES, "jute.maxbuffer", values.juteMaxBuffer, complaints);
        checkPort("clientPort", values.clientAddress, complaints);
        checkPort("secureClientPort", values.secureClientAddress(), complaints);
    }

    private static void checkPort(String key, @Nullable HostPort address, ConfigErrorSink complaints) {
        if (address != null && (address.port() < 0 || address.port() > 65535)) {
            complaints.add(key, "must be from 0 to 65535; 0 selects any free port");
        }
    }

    private static void checkTicks(String key, int ticks, int tickMillis, ConfigErrorSink complaints) {
        int most = Integer.MAX_VALUE / tickMillis;
        if (ticks < 1 || ticks > most) {
            complaints.add(key, "must be from 1 to " + most + ", in ticks of " + tickMillis + " ms");
        }
    }

    private static void atLeast(int least, String key, int value, ConfigErrorSink complaints) {
        if (value < least) {
            complaints.add(key, "must be at least " + least);
        }
    }

    private static void checkSessionTimeouts(ConfigValues values, ConfigErrorSink complaints) {
        if (values.tickMillis < 1 || values.tickMillis > MAX_TICK_MILLIS) {
            return;
        }
        for (int given : new int[] {values.minSessionTimeoutMillis, values.maxSessionTimeoutMillis}) {
            if (given == 0 || given < -1) {
                String key = given == values.minSessionTimeoutMillis ? "minSessionTimeout" : "maxSessionTimeout";
                complaints.add(key, "must be at least 1 ms, or -1 for the default");
                return;
            }
        }
        int min = values.grantedMillis(values.minSessionTimeoutMillis, 2);
        int max = values.grantedMillis(values.maxSessionTimeoutMillis, 20);
        if (max < min) {
            String key = values.maxSessionTimeoutMillis >= 0 ? "maxSessionTimeout" : "minSessionTimeout";
            complaints.add(
                    key,
                    "maxSessionTimeout is " + max + " ms and must not be less than minSessionTimeout, " + min
                            + " ms (defaults: 20 and 2 times tickTime)");
        }
    }
}
