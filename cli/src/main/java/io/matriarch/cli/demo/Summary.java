package io.matriarch.cli.demo;

/**
 * The results of the demo.
 *
 * @param first the first election, measured from the start of the election on the server that completed the quorum until the leader was
 *     established
 * @param failover the election after the leader was killed, measured from the kill until the new leader was established
 * @param firstWriteMillis the time from the kill to the first acknowledged write
 * @param handoverMillis the time from closing the leading candidate until the next candidate became the leader
 * @param sessionsKept the number of sessions, all of which survived the failover
 * @param znodes the number of znodes compared on the restarted server
 * @param totalMillis the total duration, from the start of the first server
 */
record Summary(
        ServerElection first,
        ServerElection failover,
        double firstWriteMillis,
        String oldLeadingCandidate,
        String newLeadingCandidate,
        double handoverMillis,
        int sessionsKept,
        int znodes,
        double totalMillis) {

    /** The result and duration of one server election. */
    record ServerElection(long leader, long epoch, double millis) {}
}
