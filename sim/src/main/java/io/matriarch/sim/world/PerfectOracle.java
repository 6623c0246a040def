package io.matriarch.sim.world;

/**
 * A correct quorum oracle (docs/reference/configuration.md) for servers 1 and 2. It allows one server at a time to continue alone. It
 * switches only if that server is down and the other has everything that any client may have seen. Observers always get no, which makes
 * them follow the current leader.
 */
final class PerfectOracle {
    private final World world;
    private int named;

    PerfectOracle(World world) {
        this.world = world;
    }

    /** Returns whether the oracle allows the server to continue alone. */
    boolean names(int sid) {
        return named == sid;
    }

    /** Answers a query from a server, switching to that server if it is safe. */
    boolean answer(int sid) {
        int other = 3 - sid;
        boolean isVoter = sid <= 2;
        if (isVoter && named != sid && !world.hosts().get(other - 1).isUp()) {
            boolean wasOthers = named == other;
            if (!wasOthers
                    || world.observed()
                            .hasAllUpTo(sid, world.hosts().get(other - 1).seenEpoch())) {
                named = sid;
                world.trace().note(world.heap().nowNanos(), sid, "is named by the oracle");
            }
        }
        return isVoter && named == sid;
    }
}
