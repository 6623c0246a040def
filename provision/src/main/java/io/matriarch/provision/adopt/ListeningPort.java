package io.matriarch.provision.adopt;

import io.matriarch.admin.connection.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A listening TCP socket in the network namespace of a server.
 *
 * @param isOwn whether it belongs to that server
 */
record ListeningPort(InetAddress address, int port, boolean isOwn) {
    private static final String LISTEN = "0A";

    static List<ListeningPort> around(RunningServer server) {
        Set<String> open = TextFile.entries(server.process().resolve("fd")).stream()
                .map(TextFile::linkTarget)
                .collect(Collectors.toSet());
        // Root in a container may not inspect the descriptors of another user's process.
        boolean isHidden = open.stream().allMatch(String::isEmpty);
        String uid = RunningServer.status(server.process(), "Uid").split("\\s", -1)[0];
        return Stream.of("net/tcp", "net/tcp6")
                .flatMap(table -> TextFile.lines(server.process().resolve(table)).stream())
                .map(line -> line.strip().split("\\s+", -1))
                .filter(row -> row.length > 9 && row[3].equals(LISTEN))
                .map(row -> parse(row[1], isHidden ? row[7].equals(uid) : open.contains("socket:[" + row[9] + "]")))
                .toList();
    }

    private static ListeningPort parse(String text, boolean isOwn) {
        int colon = text.indexOf(':');
        ByteBuffer address = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < colon; i += 8) {
            address.putInt(Integer.parseUnsignedInt(text, i, i + 8, 16));
        }
        try {
            return new ListeningPort(
                    InetAddress.getByAddress(address.array()), Integer.parseInt(text.substring(colon + 1), 16), isOwn);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("Invalid address in /proc/net: " + text, e);
        }
    }

    /** Returns whether this socket would keep a server from binding {@code wanted}. */
    boolean overlaps(Address wanted) {
        if (wanted.port() != port) {
            return false;
        }
        InetAddress other = wanted.resolve().getAddress();
        return address.isAnyLocalAddress() || other == null || other.isAnyLocalAddress() || other.equals(address);
    }

    Address local() {
        return new Address(
                (address.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : address).getHostAddress(), port);
    }
}
