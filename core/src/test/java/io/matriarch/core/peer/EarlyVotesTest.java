package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which votes a server counts although they arrived before its own vote (ELECTION-F15). */
class EarlyVotesTest {
    private static final ServerId TWO = new ServerId(2);
    private static final Zxid LAST = z(1, 2);
    private static final Configuration MEMBERS = PeerFixture.configuration(3, 3);

    private final PeerFixture one =
            PeerFixture.reconfigurable(1, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)));
    private final ScriptedLeader leader = one.turnsTo(3)
            .accepts()
            .leaderInfo(2)
            .diff(LAST)
            .newLeader(2, MEMBERS)
            .upToDate();

    private static Notification vote(long round, Configuration members) {
        return new Notification(PeerState.LOOKING, TWO, LAST, round, 2, Notification.VERSION, members.text());
    }

    private void twoVotes(int roundsAhead, Configuration members) {
        one.forget().step(new Event.NotificationReceived(TWO, vote(one.status().round() + roundsAhead, members)));
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 1", "0, 3, 0", "1, 4, 0"})
    void onlyAVoteOfALaterRoundAndTheSameConfigurationCounts(int roundsAhead, int voters, int counted) {
        twoVotes(roundsAhead, PeerFixture.configuration(voters, voters));
        leader.disconnects();
        assertThat(one.traced(TraceEvent.VoteReceived.class)).hasSize(counted);
    }

    @Test
    void aVoteIsDiscardedWhenItsSenderFindsALeader() {
        twoVotes(1, MEMBERS);
        one.says(2, PeerState.FOLLOWING, 3, LAST, 2);
        leader.disconnects();
        assertThat(one.toldTo(3)).containsOnly("LOOKING (1, (1,2), 2)");
    }

    @Test
    void aVoteIsDiscardedWhenItsSenderGoesDownDuringTheFsync() {
        one.holdStorage();
        leader.proposes(entry(2, 1)).disconnects();
        twoVotes(1, MEMBERS);
        one.refuses(2).stored();
        assertThat(one.toldTo(3)).isNotEmpty();
        assertThat(one.traced(TraceEvent.VoteReceived.class)).isEmpty();
    }

    @Test
    void aQuorumPortCheckDuringTheFsyncKeepsTheVote() {
        one.holdStorage();
        leader.proposes(entry(2, 1)).disconnects();
        twoVotes(1, MEMBERS);
        one.step(new Event.QuorumPortChecked(null)).stored();
        assertThat(one.traced(TraceEvent.VoteReceived.class)).hasSize(1);
    }

    @Test
    void aFullBufferKeepsTheLatestVoteOfAKnownSender_andDeliversItOnce() {
        int senders = 1_000;
        EarlyVotes votes = new EarlyVotes();
        Notification first = vote(1, MEMBERS);
        LongStream.rangeClosed(1, senders).forEach(sid -> votes.add(one.now(), new ServerId(sid), first));
        votes.add(one.now(), TWO, vote(2, MEMBERS));
        assertThat(votes.take()).hasSizeLessThan(senders).containsEntry(TWO, vote(2, MEMBERS));
        assertThat(votes.take()).isEmpty();
    }
}
