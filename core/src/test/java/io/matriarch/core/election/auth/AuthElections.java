package io.matriarch.core.election.auth;

import io.matriarch.core.election.DatagramFixture;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import java.util.List;
import java.util.Random;

/** Creates servers that run AuthFastLeaderElection, and exchanges datagrams with them. */
final class AuthElections {
    /** A tag in the range of ZooKeeper 3.4. */
    static final long SOME_TAG = 3;

    static final long MATRIARCH_TAG = 1L << 33;

    private AuthElections() {}

    static DatagramFixture server(long self, int voters, boolean isChallenging) {
        return new DatagramFixture(
                self,
                voters,
                (membership, out) -> new AuthFastLeaderElection(membership, isChallenging, out, new Random(7)));
    }

    static DatagramFixture looking(long self, int voters) {
        return server(self, voters, false).looks(self, Zxid.ZERO, 0);
    }

    static Bytes vote(long leader, Zxid zxid, long round) {
        return VoteDatagram.vote(SOME_TAG, new ServerId(leader), zxid, round, 0).encode();
    }

    /** {@code server} answers the last vote that was sent to it. */
    static void acks(DatagramFixture to, long server, PeerState state, long leader, long round) {
        VoteDatagram sent = last(to, server, Kind.VOTE);
        to.hears(
                server,
                VoteDatagram.ack(sent.tag(), state, new ServerId(leader), Zxid.ZERO, round)
                        .encode());
    }

    static List<VoteDatagram> sent(DatagramFixture by, long to, Kind kind) {
        return by.sentTo(to).stream()
                .map(VoteDatagram::decode)
                .filter(datagram -> datagram.kind() == kind)
                .toList();
    }

    static VoteDatagram last(DatagramFixture by, long to, Kind kind) {
        List<VoteDatagram> all = sent(by, to, kind);
        return all.get(all.size() - 1);
    }
}
