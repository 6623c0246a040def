package io.matriarch.candidate.internal.group;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.znode.SequenceNumber;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The ids of a barrier's parties. The id is the content of each znode of a party in one round. The first of those znodes also has it in its
 * name, so a list identifies the party without a read. Such a name has a UUID of version 8. The names after a session expiry, and those of
 * release 0.3.0, have an unrelated one of version 4.
 */
final class PartyIds {
    private static final long VERSION_MASK = 0xf000;
    private static final long VERSION = 0x8000;
    private static final Pattern NAME = Pattern.compile("_c_([0-9a-f-]{14}8[0-9a-f-]{21})-member-");

    private PartyIds() {}

    static UUID next() {
        UUID random = UUID.randomUUID();
        return new UUID((random.getMostSignificantBits() & ~VERSION_MASK) | VERSION, random.getLeastSignificantBits());
    }

    /** Returns null unless the name has the party's id. The member's session, czxid and time are 0, because a barrier needs none. */
    static @Nullable Member memberAt(String path) {
        Matcher name = NAME.matcher(ZnodePaths.nameOf(path));
        return name.lookingAt()
                ? new Member(
                        path, SequenceNumber.of(path), 0, 0, 0, name.group(1).getBytes(StandardCharsets.US_ASCII))
                : null;
    }
}
