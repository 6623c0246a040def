package io.matriarch.candidate.internal.znode;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An operator's request that a leader steps down. It is the name of an ephemeral child of the election's path, so the ACL of that path
 * decides who may ask. The leader accepts the request by deleting it, and the operator withdraws it in the same way.
 *
 * <p>The name has no sequence number and sorts after all digits, so no library makes it the leader.
 *
 * @param leader the sequence number of the leader's znode; any other candidate ignores the request
 * @param successor the sequence number of the candidate that should lead next, or empty for the next in the queue
 * @param rest how long the leader stays out of the election afterward
 */
public record HandoverRequest(long leader, OptionalLong successor, Duration rest) {
    private static final Pattern NAME =
            Pattern.compile("step-down\\.(-?\\d{1,10})(?:\\.to\\.(-?\\d{1,10}))?\\.for\\.(\\d{1,18})ms");

    /** Returns empty for any other name. */
    public static Optional<HandoverRequest> parse(String name) {
        Matcher found = NAME.matcher(name);
        if (!found.matches()) {
            return Optional.empty();
        }
        return Optional.of(new HandoverRequest(
                Long.parseLong(found.group(1)),
                found.group(2) == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(found.group(2))),
                Duration.ofMillis(Long.parseLong(found.group(3)))));
    }

    public String name() {
        return "step-down." + leader + (successor.isPresent() ? ".to." + successor.getAsLong() : "") + ".for."
                + rest.toMillis() + "ms";
    }
}
