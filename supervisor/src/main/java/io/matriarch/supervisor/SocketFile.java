package io.matriarch.supervisor;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Prepares the path of a Unix socket for listening. */
public final class SocketFile {
    private SocketFile() {}

    /**
     * Deletes the socket that a killed process has left at {@code path}, and returns the address to bind.
     *
     * @param kind the name of the listening program, for the error message
     * @throws IOException if the path is in use
     */
    public static UnixDomainSocketAddress claim(Path path, String kind) throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(path);
        if (Files.exists(path)) {
            if (!Files.readAttributes(path, BasicFileAttributes.class).isOther()) {
                throw new IOException("the path exists and is not a socket");
            }
            if (isServed(address)) {
                throw new IOException("another " + kind + " is already listening on it");
            }
            Files.delete(path);
        }
        return address;
    }

    private static boolean isServed(UnixDomainSocketAddress address) {
        try (SocketChannel probe = SocketChannel.open(address)) {
            return probe.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
