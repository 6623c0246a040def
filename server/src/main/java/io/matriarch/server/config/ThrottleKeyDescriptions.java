package io.matriarch.server.config;

import io.matriarch.core.request.ThrottleRules;
import java.util.Map;
import java.util.function.Function;

/** Describes the effect of the throttling keys, for {@link KeyDescriptions}. */
final class ThrottleKeyDescriptions {
    private ThrottleKeyDescriptions() {}

    static void putInto(Map<String, Function<ServerConfig, String>> meanings) {
        meanings.put(
                "globalOutstandingLimit",
                c -> "above " + share(c)
                        + " outstanding requests, this server stops reading from clients that are waiting for a"
                        + " response");
        meanings.put("request_throttle_max_requests", c -> {
            int most = rules(c).maxWritesInFlight();
            return most == 0
                    ? "the number of writes in flight is not limited"
                    : "at most " + most + " writes are in flight at a time";
        });
        meanings.put(
                "throttled_op_wait_time",
                c -> rules(c).waitMillis() == 0
                        ? "requests are not rejected for waiting too long"
                        : "a request that is queued longer than " + KeyDescriptions.time(rules(c).waitMillis())
                                + " is rejected with ThrottledOp");
        meanings.put("request_throttle_drop_stale", ThrottleKeyDescriptions::stale);
        meanings.put("request_stale_latency_check", ThrottleKeyDescriptions::stale);
        meanings.put("largeRequestThreshold", ThrottleKeyDescriptions::large);
        meanings.put("largeRequestMaxBytes", ThrottleKeyDescriptions::large);
        meanings.put(
                "nio.sessionlessCnxnTimeout",
                c -> "a new connection is closed if it sends no request within "
                        + KeyDescriptions.time(c.floods().sessionlessTimeoutMillis()));
        meanings.put("connection_throttle_", ThrottleKeyDescriptions::handshakes);
    }

    private static int share(ServerConfig config) {
        return config.floods().outstandingRequests((int)
                config.members().stream().filter(MemberConfig::isParticipant).count());
    }

    private static ThrottleRules rules(ServerConfig config) {
        return config.floods().requests();
    }

    private static String stale(ServerConfig config) {
        return rules(config).closesStale()
                ? "the connection is closed if a request is queued longer than its session timeout"
                : "a queued request is dropped only if its connection closes first";
    }

    private static String large(ServerConfig config) {
        ThrottleRules rules = rules(config);
        return rules.largeBytes() < 0
                ? "large requests are not throttled"
                : "outstanding requests larger than " + KeyDescriptions.bytes(rules.largeBytes()) + " are limited to "
                        + KeyDescriptions.bytes(rules.largeBytesInAll()) + " in total; exceeding the limit closes the"
                        + " connection";
    }

    private static String handshakes(ServerConfig config) {
        HandshakeLimits limits = config.floods().handshakes();
        return limits.tokens() == 0
                ? "new connections are not throttled"
                : limits.tokens() / limits.newCost() + " connections can establish a session in a burst, then "
                        + limits.fillCount() / limits.newCost() + " more every "
                        + KeyDescriptions.time(limits.fillMillis());
    }
}
