package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * An election notification, which carries a server's vote and state (ELECTION-2.1). The connection identifies the sender.
 *
 * <pre>
 *  0 state int | 4 leader long | 12 zxid long | 20 round long | 28 peerEpoch long | 36 version int
 * 40 config length int | 44 config text
 * </pre>
 *
 * @param state the sender's state
 * @param leader the server that the sender votes for or follows
 * @param zxid that server's last zxid at election time
 * @param round the sender's electionEpoch
 * @param peerEpoch the epoch of the vote
 * @param version the format version: {@link #VERSION} for Matriarch and ZooKeeper 3.5 or later, 0 for older formats
 * @param config the sender's committed configuration as text; null in formats without one
 * @param claim the history claim after the configuration; null unless a Matriarch server sends one
 */
public record Notification(
        PeerState state,
        ServerId leader,
        Zxid zxid,
        long round,
        long peerEpoch,
        int version,
        @Nullable String config,
        @Nullable HistoryClaim claim) {

    /** A notification as ZooKeeper sends it. */
    public Notification(
            PeerState state,
            ServerId leader,
            Zxid zxid,
            long round,
            long peerEpoch,
            int version,
            @Nullable String config) {
        this(state, leader, zxid, round, peerEpoch, version, config, null);
    }

    /** Returns a copy with the given claim. */
    public Notification with(@Nullable HistoryClaim other) {
        return new Notification(state, leader, zxid, round, peerEpoch, version, config, other);
    }

    /** The format of ZooKeeper 3.5 and later, which Matriarch sends. */
    public static final int VERSION = 2;

    /** The maximum body size that ZooKeeper accepts (ELECTION-1.4). */
    public static final int MAX_BYTES = 524_288;

    private static final int OLDEST_BYTES = 28;
    private static final int FORM_34_BYTES = 40;

    /**
     * Decodes the body of one frame. The caller must <em>ignore</em> a malformed body and keep the connection open (ELECTION-2.2).
     *
     * @throws MalformedException if the notification must be ignored; the message gives the reason
     */
    public static Notification decode(Bytes body) {
        int length = body.length();
        if (length < OLDEST_BYTES || (length > OLDEST_BYTES && length < FORM_34_BYTES)) {
            throw new MalformedException("invalid notification length: " + length + " bytes");
        }
        JuteReader in = new JuteReader(body);
        PeerState state = PeerState.of(in.readInt());
        ServerId leader = new ServerId(in.readLong());
        Zxid zxid = new Zxid(in.readLong());
        long round = in.readLong();
        if (length == OLDEST_BYTES) {
            return new Notification(state, leader, zxid, round, zxid.epoch(), 0, null);
        }
        long peerEpoch = in.readLong();
        if (length == FORM_34_BYTES) {
            // Compat: 3.5 and later ignore the version field of the 40-byte format and treat it as 0.
            return new Notification(state, leader, zxid, round, peerEpoch, 0, null);
        }
        int version = in.readInt();
        String config = version >= VERSION ? configText(in) : null;
        HistoryClaim claim = config == null ? null : HistoryClaim.decode(in);
        return new Notification(state, leader, zxid, round, peerEpoch, version, config, claim);
    }

    /** Encodes the body of one frame, always in format {@link #VERSION}. A null configuration is sent as an empty one. */
    public Bytes encode() {
        byte[] text = config == null ? new byte[0] : config.getBytes(StandardCharsets.UTF_8);
        JuteWriter out = new JuteWriter(FORM_34_BYTES + 4 + text.length);
        out.writeInt(state.code());
        out.writeLong(leader.value());
        out.writeLong(zxid.value());
        out.writeLong(round);
        out.writeLong(peerEpoch);
        out.writeInt(VERSION);
        out.writeBuffer(Bytes.wrap(text));
        if (claim != null) {
            claim.encode(out);
        }
        return out.toBytes();
    }

    private static String configText(JuteReader in) {
        int length = in.readInt();
        if (length < 0 || length > in.remaining()) {
            throw new MalformedException(
                    "configuration of " + length + " bytes with " + in.remaining() + " left", in.position() - 4);
        }
        return in.readRaw(length).asUtf8();
    }
}
