package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.Witness;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Connects to the host's witness service, {@code matriarch witness}, through its Unix socket. */
final class WitnessSocket {
    /** Names the service's socket and overrides the environment variable. The value {@code none} turns the last will off. */
    static final String PROPERTY = "matriarch.witness";

    static final String VARIABLE = "MATRIARCH_WITNESS";

    /** The listener on this socket receives the session password. It is safe because only root can create a directory in /run. */
    private static final Path DEFAULT_SOCKET = Path.of("/run/matriarch/witness.sock");

    private static final Path SELF = Path.of("/proc/self/stat");

    /** The position of the start time in /proc/self/stat, counted after the command name. */
    private static final int START_FIELD = 20;

    private WitnessSocket() {}

    /** Returns whether the property or the variable turns the last will off. */
    static boolean isDisabled() {
        return setting().equals("none");
    }

    /** Returns the configured socket, or the default one if it exists, or null. */
    static @Nullable String path() {
        String configured = setting();
        if (!configured.isEmpty()) {
            return configured;
        }
        return Files.exists(DEFAULT_SOCKET) ? DEFAULT_SOCKET.toString() : null;
    }

    private static String setting() {
        String variable = System.getenv(VARIABLE);
        return System.getProperty(PROPERTY, variable == null ? "" : variable);
    }

    /** Connects to the service. One of {@code threads} stays blocked for as long as the connection is open. */
    static Witness connect(Path socket, Executor threads) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            send(channel, owner().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            channel.close();
            throw new IOException("the witness at " + socket + " cannot be reached: " + e.getMessage(), e);
        }
        WitnessLink link = new WitnessLink(text -> send(channel, text), () -> revokeAndClose(channel));
        threads.execute(() -> link.listen(Channels.newInputStream(channel)));
        return link;
    }

    /** A service in another container cannot see that this process is alive, so it executes any will whose connection closes. */
    private static void revokeAndClose(SocketChannel channel) throws IOException {
        try (channel) {
            send(channel, "void\n".getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static void send(SocketChannel channel, byte[] text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text);
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Identifies this process, so that a service in the same PID namespace can verify that it has exited. */
    private static String owner() {
        try {
            String stat = Files.readString(SELF, StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return "owner " + ProcessHandle.current().pid() + " " + fields[START_FIELD - 1] + "\n";
        } catch (IOException e) {
            return ""; // not Linux
        }
    }
}
