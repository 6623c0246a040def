package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The initial message that the connecting server sends on the election port (ELECTION-1.2).
 *
 * <pre>
 * bare (3.4):  sid long, not negative
 * V1, V2:      version long, negative | sid long | n int, 1 to 2048 | n bytes of addresses, host:port joined by |
 * </pre>
 *
 * @param sid the id of the connecting server
 * @param addresses its election addresses: none for the bare format, one for V1, several for V2, which 3.5 rejects
 */
public record InitialMessage(ServerId sid, List<HostPort> addresses) {
    /** The maximum size of the address list. */
    public static final int MAX_TEXT_BYTES = 2048;

    private static final long V1 = -65_536;
    private static final long V2 = -65_535;

    /** Copies the list. */
    public InitialMessage {
        addresses = List.copyOf(addresses);
    }

    /** Returns the addresses that can be used to connect back to the sender, which excludes wildcards. */
    public List<HostPort> callBackAddresses() {
        List<HostPort> usable = new ArrayList<>(addresses);
        usable.removeIf(HostPort::isWildcard);
        return List.copyOf(usable);
    }

    /**
     * Reads an initial message and advances {@code in} past it. If the message is incomplete, returns null and leaves the position
     * unchanged. A message has at most 2068 bytes.
     *
     * @throws MalformedException if the connection must be closed
     */
    public static @Nullable InitialMessage tryDecode(JuteReader in) {
        int start = in.position();
        InitialMessage opening = in.remaining() < 8 ? null : decodeFrom(in);
        if (opening == null) {
            in.seek(start);
        }
        return opening;
    }

    /** Encodes the message. It must be sent in one write, because ZooKeeper reads the addresses with a single read. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter();
        if (addresses.isEmpty()) {
            out.writeLong(sid.value());
            return out.toBytes();
        }
        out.writeLong(addresses.size() == 1 ? V1 : V2);
        out.writeLong(sid.value());
        StringBuilder text = new StringBuilder();
        for (HostPort address : addresses) {
            text.append(text.isEmpty() ? "" : "|").append(address);
        }
        Bytes bytes = Bytes.utf8(text.toString());
        if (bytes.length() > MAX_TEXT_BYTES) {
            throw new IllegalStateException("election addresses are too long: " + bytes.length() + " bytes");
        }
        out.writeBuffer(bytes);
        return out.toBytes();
    }

    private static @Nullable InitialMessage decodeFrom(JuteReader in) {
        long first = in.readLong();
        if (first >= 0) {
            return new InitialMessage(new ServerId(first), List.of());
        }
        if (first != V1 && first != V2) {
            throw new MalformedException("unknown protocol version " + first + " in the initial message");
        }
        if (in.remaining() < 12) {
            return null;
        }
        ServerId sid = new ServerId(in.readLong());
        int length = in.readInt();
        if (length < 1 || length > MAX_TEXT_BYTES) {
            throw new MalformedException("invalid address length: " + length + " bytes", in.position() - 4);
        }
        if (length > in.remaining()) {
            return null;
        }
        return new InitialMessage(sid, parse(in.readRaw(length).asUtf8()));
    }

    /** Compat: 3.6 and later also split the address string of V1. */
    private static List<HostPort> parse(String text) {
        List<HostPort> addresses = new ArrayList<>();
        for (String address : text.split("\\|")) {
            addresses.add(HostPort.parse(address));
        }
        if (addresses.isEmpty()) {
            throw new MalformedException("initial message without an address");
        }
        return addresses;
    }
}
