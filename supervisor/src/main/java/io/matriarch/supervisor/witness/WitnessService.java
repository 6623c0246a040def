package io.matriarch.supervisor.witness;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.will.SessionCloser;
import io.matriarch.supervisor.SocketFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * Accepts last wills on a Unix socket and executes each when its connection closes. The kernel closes the connection when the owning
 * process dies. The protocol is in docs/reference/libraries.md. An optional first line {@code owner PID START} names the {@link Owner}.
 */
public final class WitnessService implements AutoCloseable {
    private static final int MOST_CONNECTIONS = 4096;

    private final Path path;
    private final ServerSocketChannel socket;
    private final LocalUsers users;
    private final Consumer<String> words;
    private final Semaphore places = new Semaphore(MOST_CONNECTIONS);
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "witness");
        thread.setDaemon(true);
        return thread;
    });
    private final SessionCloser closer;

    private WitnessService(
            Path path,
            ServerSocketChannel socket,
            ClientAccess access,
            List<Address> servers,
            LocalUsers users,
            Consumer<String> words) {
        this.users = users;
        this.path = path;
        this.socket = socket;
        this.words = words;
        this.closer = new SessionCloser(
                threads,
                access.login(),
                servers.stream()
                        .map(server -> InetSocketAddress.createUnresolved(server.host(), server.port()))
                        .toList());
    }

    /** Like {@link #start(Path, ClientAccess, List, LocalUsers, Consumer)}, for servers that require neither TLS nor authentication. */
    static WitnessService start(Path path, Consumer<String> words) throws IOException {
        return start(path, ClientAccess.plain(), List.of(), LocalUsers.EVERYONE, words);
    }

    /**
     * Starts listening.
     *
     * @param access the TLS settings and credentials for the servers
     * @param servers the servers on which to close sessions; empty for those in each last will
     * @param users the users who may register a last will
     * @param words receives log messages, one line each
     * @throws IOException if the socket cannot be created
     * @throws IllegalArgumentException if there are credentials and no servers
     */
    public static WitnessService start(
            Path path, ClientAccess access, List<Address> servers, LocalUsers users, Consumer<String> words)
            throws IOException {
        if (access.hasIdentity() && servers.isEmpty()) {
            throw new IllegalArgumentException(
                    "The witness would send its credentials to any server that a last will names."
                            + " Add --servers HOST:PORT, or matriarch.servers to the context.");
        }
        UnixDomainSocketAddress address = SocketFile.claim(path, "witness");
        ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            socket.bind(address);
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
        SessionCloser.warmUp();
        WitnessService service = new WitnessService(path, socket, access, servers, users, words);
        service.threads.execute(service::accept);
        return service;
    }

    private void accept() {
        while (socket.isOpen()) {
            try {
                SocketChannel client = socket.accept();
                if (places.tryAcquire()) {
                    threads.execute(() -> serve(client));
                } else {
                    answer(client, "the witness has reached its limit of " + MOST_CONNECTIONS + " connections");
                    client.close();
                }
            } catch (IOException e) {
                if (socket.isOpen()) {
                    words.accept("cannot accept a connection: " + e.getMessage());
                }
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            attend(client);
        } catch (IOException e) {
            if (socket.isOpen()) {
                words.accept("a connection failed: " + e.getMessage());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            places.release();
        }
    }

    private void attend(SocketChannel client) throws IOException, InterruptedException {
        BufferedReader lines = new BufferedReader(Channels.newReader(client, StandardCharsets.US_ASCII));
        String refusal = users.isRestricted()
                ? users.whyRefused(
                        client.getOption(ExtendedSocketOptions.SO_PEERCRED).user())
                : null;
        @Nullable LastWill will = null;
        @Nullable Owner owner = null;
        for (String line = read(lines); line != null; line = read(lines)) {
            if (line.startsWith("owner ")) {
                owner = ownerIn(line);
            } else if (line.equals("void")) {
                will = null;
                answer(client, "void");
            } else if (refusal != null) {
                answer(client, refusal + ": start the witness with --allow-user USER");
            } else {
                try {
                    will = closer.checked(LastWill.parse(line));
                    answer(client, "will");
                } catch (IllegalArgumentException e) {
                    will = null;
                    answer(client, String.valueOf(e.getMessage()));
                }
            }
        }
        if (!socket.isOpen()) {
            return; // the witness is shutting down; the owner has not died
        }
        if (will != null && owner != null && owner.isAlive()) {
            words.accept(
                    "process " + owner.pid() + " closed its connection but is still running: " + will + " is void");
        } else if (will != null) {
            words.accept(will + (closer.close(will) ? ": closed" : ": no server responded before the session timeout"));
        }
    }

    /** Reads a line. Returns null at the end of the stream or if the connection breaks. */
    private static @Nullable String read(BufferedReader lines) {
        try {
            return lines.readLine();
        } catch (IOException e) {
            return null;
        }
    }

    /** Returns null if the owner is not visible, for example because it is in another PID namespace. */
    private static @Nullable Owner ownerIn(String line) {
        String[] words = line.split(" ", -1);
        try {
            Owner owner = new Owner(Long.parseLong(words[1]), words[words.length - 1]);
            return owner.isAlive() ? owner : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static void answer(SocketChannel client, String text) throws IOException {
        ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text + "\n");
        while (bytes.hasRemaining()) {
            client.write(bytes);
        }
    }

    /** Stops the service and discards all last wills. Their sessions can then end only by timeout. */
    @Override
    public void close() throws IOException {
        socket.close();
        Files.deleteIfExists(path);
        threads.shutdownNow();
        try {
            threads.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
