package io.matriarch.core.zab.role;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.Upstream;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.request.write.LegacyWriteCompatibility;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.Revalidation;
import io.matriarch.wire.quorum.RevalidationResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests from a learner's clients and observers to the leader, in arrival order. SYNC responses do not identify their request,
 * so they are matched in the same order (ZAB-13).
 */
public final class Forwarding implements Upstream {
    /** The limit on unanswered syncs and revalidations when observers add more. A leader answers them in one round trip. */
    public static final int MAX_PENDING_REQUESTS = 10_000;

    private final StepClock clock;
    private final ClientService clientService;
    private final PacketSender packets;
    private final LinkId leader;

    /** The leader at the other end of the connection; null if the other end is an observer master. */
    private final @Nullable ServerId decider;

    private final Deque<Consumer<QuorumPacket>> syncs = new ArrayDeque<>();
    private final Deque<Revalidating> revalidations = new ArrayDeque<>();

    private LongConsumer revalidatedHere = sessionId -> {};
    private boolean isLeaderMatriarch;
    private boolean isLeaderOf34;
    private boolean hasExactDigests;
    private boolean acceptsKeeperWrites;

    private record Revalidating(long sessionId, Consumer<QuorumPacket> answer) {}

    public Forwarding(
            StepClock clock,
            ClientService clientService,
            PacketSender packets,
            LinkId leader,
            @Nullable ServerId decider) {
        this.clock = clock;
        this.clientService = clientService;
        this.packets = packets;
        this.leader = leader;
        this.decider = decider;
    }

    /** Sets the listener that is called when a session moves to this server's own client port. */
    public void onRevalidatedHere(LongConsumer listener) {
        revalidatedHere = listener;
    }

    // --- this server's clients -----------------------------------------------------------------------------------

    @Override
    public void submit(WriteRequest request) {
        WriteRequest passed = isLeaderOf34 ? LegacyWriteCompatibility.translated(request) : request;
        forward(passed.sessionId(), passed.cxid(), passed.opcode(), passed.body(), passed.identities());
    }

    @Override
    public boolean isOf34() {
        return isLeaderOf34;
    }

    @Override
    public void sync(long sessionId, int cxid, Bytes body) {
        syncs.addLast(answer -> clientService.synced(clock.now()));
        forward(sessionId, cxid, OpCode.SYNC, body, List.of());
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        revalidatedHere.accept(sessionId);
        Revalidation question = new Revalidation(sessionId, timeoutMillis);
        QuorumPacket packet = new QuorumPacket(PacketType.REVALIDATE, -1, question.encode(), null);
        relayRevalidation(question, packet, answer -> {
            boolean isValid = RevalidationResponse.decode(answer.data()).valid();
            clientService.revalidated(clock.now(), sessionId, isValid);
        });
    }

    @Override
    public boolean revalidatesBehindWrites() {
        return isLeaderMatriarch && decider != null;
    }

    @Override
    public boolean acceptsKeeperWrites() {
        return acceptsKeeperWrites;
    }

    /** Whether the leader is known to run Matriarch, whose digests are exact (ZAB-6.2). */
    public boolean hasExactDigests() {
        return hasExactDigests;
    }

    /** Records the capabilities of the server at the other end. */
    public void setPeerCapabilities(int capabilities) {
        isLeaderMatriarch = (capabilities & Capabilities.CUMULATIVE) != 0;
        hasExactDigests = decider == null ? (capabilities & Capabilities.RELAYS_EXACT_DIGESTS) != 0 : isLeaderMatriarch;
        acceptsKeeperWrites = (capabilities & Capabilities.KEEPER) != 0;
    }

    /** Records that the leader runs ZooKeeper 3.4. */
    public void leaderIsOf34() {
        isLeaderOf34 = true;
    }

    /** The same leader may still hold a request from an earlier connection, even across an epoch rollover. */
    @Override
    public boolean mayYetPropose(Upstream before) {
        return before instanceof Forwarding other
                && (decider == null || other.decider == null || decider.equals(other.decider));
    }

    private void forward(long sessionId, int cxid, int opcode, Bytes body, List<Id> identities) {
        Bytes data = new ForwardedRequest(sessionId, cxid, opcode, body).encode();
        packets.send(leader, new QuorumPacket(PacketType.REQUEST, -1, data, identities));
    }

    // --- observers -----------------------------------------------------------------------------------------------

    /** Whether the limit on unanswered requests has been reached. */
    public boolean isFull() {
        return syncs.size() + revalidations.size() >= MAX_PENDING_REQUESTS;
    }

    /** Forwards an observer's write unchanged. Its result arrives as a transaction. */
    public void relay(QuorumPacket request) {
        packets.send(leader, request);
    }

    /** Forwards an observer's sync unchanged. {@code answer} receives the leader's SYNC. */
    public void relaySync(QuorumPacket request, Consumer<QuorumPacket> answer) {
        syncs.addLast(answer);
        packets.send(leader, request);
    }

    /** Forwards a session revalidation. {@code answer} receives the leader's response. */
    public void relayRevalidation(Revalidation question, QuorumPacket packet, Consumer<QuorumPacket> answer) {
        revalidations.addLast(new Revalidating(question.sessionId(), answer));
        packets.send(leader, packet);
    }

    // --- from the leader -----------------------------------------------------------------------------------------

    /** Handles SYNC, which follows all commits that it depends on. An unsolicited SYNC is ignored. */
    public void synced(QuorumPacket answer) {
        Consumer<QuorumPacket> requester = syncs.pollFirst();
        if (requester != null) {
            requester.accept(answer);
        }
    }

    /** Handles the response to the oldest revalidation of its session. An unsolicited response is ignored. */
    public void revalidated(QuorumPacket answer) {
        long sessionId = RevalidationResponse.decode(answer.data()).sessionId();
        for (Iterator<Revalidating> oldestFirst = revalidations.iterator(); oldestFirst.hasNext(); ) {
            Revalidating asked = oldestFirst.next();
            if (asked.sessionId == sessionId) {
                oldestFirst.remove();
                asked.answer.accept(answer);
                return;
            }
        }
    }
}
