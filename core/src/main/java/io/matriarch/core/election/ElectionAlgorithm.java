package io.matriarch.core.election;

/**
 * The values of {@code electionAlg} in zoo.cfg. All servers of an ensemble must use the same one.
 *
 * <p>With 0 and 1, any host that can send datagrams can forge a vote. With 2, it must also receive at a configured address, and all
 * servers need the same election port number. With 3, any host that can connect can vote, unless TLS or SASL is used. Algorithms 0 to 2
 * tolerate lost, duplicated and delayed datagrams. A server refuses to start with a setting that its algorithm does not support.
 */
public enum ElectionAlgorithm {
    /** LeaderElection: each server polls all others over UDP on the quorum port. */
    POLLS(0),
    /** AuthFastLeaderElection: votes over UDP on the election port. */
    DATAGRAMS(1),
    /** AuthFastLeaderElection with challenges: a vote counts only if it carries a number issued by its receiver. */
    CHALLENGED_DATAGRAMS(2),
    /** FastLeaderElection over TCP, in use since ZooKeeper 3.1. */
    FAST(3);

    private final int number;

    ElectionAlgorithm(int number) {
        this.number = number;
    }

    /** The value of {@code electionAlg}, 0 to 3. */
    public int number() {
        return number;
    }

    /** Whether votes are sent over UDP, so that no election connections are needed. */
    public boolean isOverDatagrams() {
        return this != FAST;
    }
}
