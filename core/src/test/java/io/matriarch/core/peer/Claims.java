package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static java.util.Objects.requireNonNull;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HistoryClaim.Presence;
import io.matriarch.wire.election.HistoryClaim.Stored;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Builds and reads the claims of servers that record admissions. */
final class Claims {
    static final EnsembleId ID = new EnsembleId(11);
    static final EnsembleId OTHER = new EnsembleId(13);

    private Claims() {}

    /** The first directory of {@code server}. */
    static long directoryOf(long server) {
        return 100 + server;
    }

    /** The ensemble {@link #ID} of servers 1 to {@code voters}, which the {@code admitted} servers have joined. */
    static Provenance ensembleOf(int voters, long... admitted) {
        Admissions all = Admissions.NONE.withVoters(new TreeSet<>(
                LongStream.rangeClosed(1, voters).mapToObj(ServerId::new).toList()));
        for (long server : admitted) {
            all = all.admit(new ServerId(server), directoryOf(server));
        }
        return Provenance.founded(ID).with(all);
    }

    /** The disk of a member whose log ends at (1,2). */
    static MemoryDisk diskOf(long server, Provenance provenance) {
        return new MemoryDisk().log(entries(1, 1, 2)).epochs(1, 1).recorded(directoryOf(server), provenance);
    }

    /** The claim of a server with znodes that has received the last notification of {@code recipient}. */
    static HistoryClaim to(PeerFixture recipient, Provenance provenance, Zxid last) {
        Presence presence =
                new Presence(0, requireNonNull(lastOf(recipient).presence()).incarnation(), false, true);
        return new HistoryClaim(
                provenance.ensemble(), false, last, null, presence, new Stored(last.epoch(), last, provenance));
    }

    /** Server {@code from} votes for itself twice, because its first notification can start a new round. */
    static PeerFixture hears(PeerFixture server, long from, Provenance provenance, Zxid last) {
        HistoryClaim claim = to(server, provenance, last);
        return server.claims(from, PeerState.LOOKING, from, last, claim)
                .claims(from, PeerState.LOOKING, from, last, claim);
    }

    /** Server 3 leads and server 2 follows. Returns the connection of {@code server} to that leader. */
    static ScriptedLeader findsLeader(PeerFixture server, Provenance provenance, Zxid last) {
        HistoryClaim claim = to(server, provenance, last);
        server.claims(3, PeerState.LEADING, 3, last, claim).claims(2, PeerState.FOLLOWING, 3, last, claim);
        return server.dialed().accepts();
    }

    static HistoryClaim lastOf(PeerFixture server) {
        List<Effect.SendNotification> sent = server.effects(Effect.SendNotification.class);
        return requireNonNull(sent.get(sent.size() - 1).notification().claim());
    }

    /** The kinds of the writes that {@code server} has requested, in order. */
    static List<String> writesOf(PeerFixture server) {
        return server.effects(Effect.StorageEffect.class).stream()
                .map(effect -> effect.getClass().getSimpleName())
                .toList();
    }
}
