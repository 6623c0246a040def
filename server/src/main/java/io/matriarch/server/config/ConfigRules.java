package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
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
     * Validates {@code config}.
     *
     * @throws ConfigException listing every invalid value
     */
    static void require(ServerConfig config) {
        List<Problem> problems = new ArrayList<>();
        // A configuration that is built in code has no warnings, so a probable mistake is an error too.
        check(config, false, (kind, key, detail) -> problems.add(new Problem(Kind.INVALID, "", 0, key, null, detail)));
        if (!problems.isEmpty()) {
            throw new ConfigException("This configuration", problems);
        }
    }

    /** With {@code isDataDirRefused}, dataDir is absent after an earlier error, and the directories are not checked. */
    static void check(ServerConfig config, boolean isDataDirRefused, ConfigErrorSink errors) {
        if (!isDataDirRefused) {
            new DirectoryRules(errors, DirectoryRules::isUsable)
                    .check(
                            config.get(DataKeys.DATA_DIR).orElse(null),
                            config.get(DataKeys.DATA_LOG_DIR).orElse(null));
        }
        checkNumbers(config, errors);
        checkSessionTimeouts(config, errors);
        checkMembers(config, errors);
        ElectionRules.check(config, errors);
        new PortRules(config, errors).check();
        for (String word : config.fourLetterWords()) {
            if (!word.equals("*") && word.length() != 4) {
                errors.add(
                        ClientKeys.FOUR_LETTER_WORDS,
                        "'" + word + "' is not a four-letter word; use * to allow" + " all");
            }
        }
    }

    private static void checkNumbers(ServerConfig config, ConfigErrorSink errors) {
        if (isTickValid(config) && !config.isStandalone()) {
            checkTicks(EnsembleKeys.INIT_LIMIT, config, errors);
            checkTicks(EnsembleKeys.SYNC_LIMIT, config, errors);
        }
        for (Key<?> key : ConfigKeys.all()) {
            String error = key.validate(config.get(key));
            if (error != null) {
                errors.add(key, error);
            }
        }
        checkPort(ClientKeys.CLIENT_PORT, config.clientAddress().orElse(null), errors);
        checkPort(ClientTlsKeys.SECURE_PORT, config.secureClientAddress(), errors);
    }

    private static boolean isTickValid(ServerConfig config) {
        return EnsembleKeys.TICK_TIME.rangeError(config.get(EnsembleKeys.TICK_TIME)) == null;
    }

    private static void checkPort(Key<Integer> key, @Nullable HostPort address, ConfigErrorSink errors) {
        String error = address == null ? null : key.rangeError(address.port());
        if (error != null) {
            errors.add(key, error);
        }
    }

    private static void checkTicks(Key<Integer> key, ServerConfig config, ConfigErrorSink errors) {
        int ticks = config.get(key);
        int tickMillis = config.get(EnsembleKeys.TICK_TIME);
        int most = Integer.MAX_VALUE / tickMillis;
        if (ticks < 1 || ticks > most) {
            errors.add(key, "must be from 1 to " + most + ", in ticks of " + tickMillis + " ms");
        }
    }

    private static void checkSessionTimeouts(ServerConfig config, ConfigErrorSink errors) {
        if (!isTickValid(config)) {
            return;
        }
        for (int given :
                new int[] {config.get(ClientKeys.MIN_SESSION_TIMEOUT), config.get(ClientKeys.MAX_SESSION_TIMEOUT)}) {
            if (given == 0 || given < -1) {
                Key<?> key = given == config.get(ClientKeys.MIN_SESSION_TIMEOUT)
                        ? ClientKeys.MIN_SESSION_TIMEOUT
                        : ClientKeys.MAX_SESSION_TIMEOUT;
                errors.add(key, "must be at least 1 ms, or -1 for the default");
                return;
            }
        }
        int min = config.minSessionTimeoutMillis();
        int max = config.maxSessionTimeoutMillis();
        if (max < min) {
            Key<?> key = config.get(ClientKeys.MAX_SESSION_TIMEOUT) >= 0
                    ? ClientKeys.MAX_SESSION_TIMEOUT
                    : ClientKeys.MIN_SESSION_TIMEOUT;
            errors.add(
                    key,
                    "maxSessionTimeout is " + max + " ms and must not be less than minSessionTimeout, " + min
                            + " ms (defaults: 20 and 2 times tickTime)");
        }
    }

    private static void checkMembers(ServerConfig config, ConfigErrorSink errors) {
        if (config.isStandalone()) {
            return;
        }
        Set<ServerId> sids = new HashSet<>();
        boolean hasParticipant = false;
        for (MemberConfig member : config.membersAsListed()) {
            String key = "server." + member.sid();
            hasParticipant |= member.isParticipant();
            if (!sids.add(member.sid())) {
                errors.add(key, "another line already uses this id; ids must be unique");
            }
            checkOpening(key, member, errors);
        }
        if (!hasParticipant) {
            errors.add(
                    "server." + config.membersAsListed().get(0).sid(),
                    "all members are observers; at least one must be a" + " participant");
        }
        if (!sids.contains(config.self())) {
            errors.add("myid", "this server's id " + config.self() + " has no server." + config.self() + " line");
        }
    }

    /** All election addresses of a server must fit in the initial message of an election connection (ELECTION-1.2). */
    private static void checkOpening(String key, MemberConfig member, ConfigErrorSink errors) {
        int length = -1;
        for (HostPort address : member.electionAddresses()) {
            length += Bytes.utf8(address.toString()).length() + 1;
        }
        if (length > InitialMessage.MAX_TEXT_BYTES) {
            errors.add(
                    key,
                    "its election addresses take " + length + " bytes as text; at most " + InitialMessage.MAX_TEXT_BYTES
                            + " are allowed");
        }
    }
}
