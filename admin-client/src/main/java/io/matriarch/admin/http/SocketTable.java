package io.matriarch.admin.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.OptionalLong;

/** Finds the owner of a TCP socket in Linux's tables. They list the whole network namespace, so also the other containers of a pod. */
final class SocketTable {
    private static final Path IPV4 = Path.of("/proc/net/tcp");
    private static final Path IPV6 = Path.of("/proc/net/tcp6");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** The indexes of two columns. */
    private static final int UID = 7;

    private static final int INODE = 9;

    /** The kernel returns a table in pieces, and can skip a row if other sockets close in between. */
    private static final int ATTEMPTS = 3;

    private SocketTable() {}

    static boolean exists() {
        return Files.isReadable(IPV4);
    }

    /** Returns the ID of the user whose open socket connects {@code from} with {@code to}; empty if this host has no such socket. */
    static OptionalLong ownerOf(InetSocketAddress from, InetSocketAddress to) throws IOException {
        boolean isIpv4 = from.getAddress().getAddress().length == Integer.BYTES;
        OptionalLong owner = OptionalLong.empty();
        for (int i = 0; i < ATTEMPTS && owner.isEmpty(); i++) {
            if (isIpv4) {
                owner = search(IPV4, " " + column(from, 4) + " " + column(to, 4) + " ");
            }
            if (owner.isEmpty()) {
                // A dual-stack socket is in this table even if it uses IPv4.
                owner = search(IPV6, " " + column(from, 16) + " " + column(to, 16) + " ");
            }
        }
        return owner;
    }

    private static OptionalLong search(Path table, String addresses) throws IOException {
        if (!Files.exists(table)) {
            return OptionalLong.empty();
        }
        try (BufferedReader rows = Files.newBufferedReader(table, StandardCharsets.US_ASCII)) {
            for (String row = rows.readLine(); row != null; row = rows.readLine()) {
                if (row.contains(addresses)) {
                    String[] columns = row.strip().split(" +", -1);
                    // A socket that its process has closed has no inode, and is listed as root's.
                    if (!columns[INODE].equals("0")) {
                        return OptionalLong.of(Long.parseLong(columns[UID]));
                    }
                }
            }
        }
        return OptionalLong.empty();
    }

    /** Formats an address as the kernel does: in 32-bit words with the CPU's byte order. IPv4 is mapped if the size is that of IPv6. */
    private static String column(InetSocketAddress address, int sizeBytes) {
        byte[] own = address.getAddress().getAddress();
        ByteBuffer bytes = ByteBuffer.allocate(sizeBytes).order(ByteOrder.nativeOrder());
        if (own.length < sizeBytes) {
            bytes.putShort(sizeBytes - own.length - Short.BYTES, (short) -1);
        }
        bytes.put(sizeBytes - own.length, own);
        StringBuilder text = new StringBuilder();
        while (bytes.hasRemaining()) {
            text.append(HEX.toHexDigits(bytes.getInt()));
        }
        return text + ":" + HEX.toHexDigits((short) address.getPort());
    }
}
