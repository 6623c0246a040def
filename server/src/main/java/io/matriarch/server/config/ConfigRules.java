package io.matriarch.server.config;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the values of a configuration, whether it was read from a file or built in code. */
final class ConfigRules {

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
        checkMembers(values, complaints);
        ElectionRules.check(values, complaints);
        new PortRules(values, complaints).check();
        for (String word : values.fourLetterWords) {
            if (!word.equals("*") && word.length() != 4) {
                complaints.add(
                        ConfigKeys.FOUR_LETTER_WORDS,
                        "'" + word + "' is not a four-letter word; use * to allow" + " all");
            }
        }
    }

    private static void checkNumbers(ConfigValues values, ConfigErrorSink complaints) {
        if (isTickValid(values) && !values.members.isEmpty()) {
            checkTicks(ConfigKeys.INIT_LIMIT, values, complaints);
            checkTicks(ConfigKeys.SYNC_LIMIT, values, complaints);
        }
        for (Key<?> key : ConfigKeys.all()) {
            String error = key.validate(values.get(key));
            if (error != null) {
                complaints.add(key, error);
            }
        }
        checkPort(ConfigKeys.CLIENT_PORT, values.clientAddress, complaints);
        checkPort(ConfigKeys.SECURE_PORT, values.secureClientAddress(), complaints);
    }

    private static boolean isTickValid(ConfigValues values) {
        return ConfigKeys.TICK_TIME.rangeError(values.get(ConfigKeys.TICK_TIME)) == null;
    }

    private static void checkPort(Key<Integer> key, @Nullable HostPort address, ConfigErrorSink complaints) {
        String error = address == null ? null : key.rangeError(address.port());
        if (error != null) {
            complaints.add(key, error);
        }
    }

    private static void checkTicks(Key<Integer> key, ConfigValues values, ConfigErrorSink complaints) {
        int ticks = values.get(key);
        int tickMillis = values.get(ConfigKeys.TICK_TIME);
        int most = Integer.MAX_VALUE / tickMillis;
        if (ticks < 1 || ticks > most) {
            complaints.add(key, "must be from 1 to " + most + ", in ticks of " + tickMillis + " ms");
        }
    }

    private static void checkSessionTimeouts(ConfigValues values, ConfigErrorSink complaints) {
        if (!isTickValid(values)) {
            return;
        }
        for (int given :
                new int[] {values.get(ConfigKeys.MIN_SESSION_TIMEOUT), values.get(ConfigKeys.MAX_SESSION_TIMEOUT)}) {
            if (given == 0 || given < -1) {
                Key<?> key = given == values.get(ConfigKeys.MIN_SESSION_TIMEOUT)
                        ? ConfigKeys.MIN_SESSION_TIMEOUT
                        : ConfigKeys.MAX_SESSION_TIMEOUT;
                complaints.add(key, "must be at least 1 ms, or -1 for the default");
                return;
            }
        }
        int min = values.grantedMillis(values.get(ConfigKeys.MIN_SESSION_TIMEOUT), 2);
        int max = values.grantedMillis(values.get(ConfigKeys.MAX_SESSION_TIMEOUT), 20);
        if (max < min) {
            Key<?> key = values.get(ConfigKeys.MAX_SESSION_TIMEOUT) >= 0
                    ? ConfigKeys.MAX_SESSION_TIMEOUT
                    : ConfigKeys.MIN_SESSION_TIMEOUT;
            complaints.add(
                    key,
                    "maxSessionTimeout is " + max + " ms and must not be less than minSessionTimeout, " + min
                            + " ms (defaults: 20 and 2 times tickTime)");
        }
    }

    private static void checkMembers(ConfigValues values, ConfigErrorSink complaints) {
        if (values.members.isEmpty()) {
            return;
        }
        Set<ServerId> sids = new HashSet<>();
        boolean hasParticipant = false;
        for (MemberConfig member : values.members) {
            String key = "server." + member.sid();
            hasParticipant |= member.isParticipant();
            if (!sids.add(member.sid())) {
                complaints.add(key, "another line already uses this id; ids must be unique");
            }
            checkOpening(key, member, complaints);
        }
        if (!hasParticipant) {
            complaints.add(
                    "server." + values.members.get(0).sid(),
                    "all members are observers; at least one must be a" + " participant");
        }
        if (!sids.contains(values.self)) {
            complaints.add("myid", "this server's id " + values.self + " has no server." + values.self + " line");
        }
    }

    /** All election addresses of a server must fit in the initial message of an election connection (ELECTION-1.2). */
    private static void checkOpening(String key, MemberConfig member, ConfigErrorSink complaints) {
        int length = -1;
        for (HostPort address : member.electionAddresses()) {
            length += Bytes.utf8(address.toString()).length() + 1;
        }
        if (length > InitialMessage.MAX_TEXT_BYTES) {
            complaints.add(
                    key,
                    "its election addresses take " + length + " bytes as text; at most " + InitialMessage.MAX_TEXT_BYTES
                            + " are allowed");
        }
    }
}
