package io.matriarch.core.zab.identity;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Bit sets of up to five servers. Bit 0 is server 1. */
final class ServerSets {
    private static final int MAX_SERVERS = 5;
    private static final ServerId[] IDS =
            IntStream.rangeClosed(1, MAX_SERVERS).mapToObj(ServerId::new).toArray(ServerId[]::new);
    private static final int[][] MEMBERS = new int[1 << MAX_SERVERS][];
    private static final int[][] SUBSETS = new int[1 << MAX_SERVERS][];
    private static final Membership[][] MEMBERSHIPS = new Membership[1 << MAX_SERVERS][];

    static {
        IntStream.range(0, 1 << MAX_SERVERS).forEach(set -> {
            MEMBERS[set] = bits(set).toArray();
            SUBSETS[set] = IntStream.rangeClosed(1, set)
                    .filter(subset -> (subset & ~set) == 0)
                    .toArray();
            if (set != 0) {
                List<Member> members = bits(set)
                        .mapToObj(i -> new Member(id(i), true, List.of(), null, null))
                        .toList();
                Configuration configuration = Configuration.of(0, members, null);
                MEMBERSHIPS[set] = Arrays.stream(IDS)
                        .map(self -> Membership.of(self, configuration))
                        .toArray(Membership[]::new);
            }
        });
    }

    private ServerSets() {}

    private static IntStream bits(int set) {
        return IntStream.range(0, Integer.SIZE).filter(i -> has(set, i));
    }

    static boolean has(int set, int server) {
        return (set & (1 << server)) != 0;
    }

    static int without(int set, int server) {
        return set & ~(1 << server);
    }

    static ServerId id(int server) {
        return IDS[server];
    }

    static int[] members(int set) {
        return MEMBERS[set];
    }

    /** All subsets except the empty one. */
    static int[] subsets(int set) {
        return SUBSETS[set];
    }

    static Membership membership(ModelServer server) {
        return MEMBERSHIPS[server.voters][server.index];
    }

    static String text(int set) {
        return bits(set).mapToObj(i -> String.valueOf(i + 1)).collect(Collectors.joining(",", "{", "}"));
    }
}
