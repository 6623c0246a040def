package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates unused loopback ports. They are below the ephemeral port range, so an outgoing connection cannot take the port of a stopped
 * server. A JVM reserves a block of ports by binding the block's first port, so test JVMs that run in parallel get different ports.
 * Thread-safe.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int BLOCK_SIZE = 100;
    private static final int BLOCKS = 180;

    /** Older blocks are released, so that a long benchmark does not reserve the whole range. */
    private static final int MAX_RESERVED_BLOCKS = 10;

    private static final FreePorts SHARED =
            new FreePorts(ThreadLocalRandom.current().nextInt(BLOCKS));

    private final Deque<Socket> reservations = new ArrayDeque<>();
    private int nextBlock;
    private int nextPort;
    private int blockEnd;

    FreePorts(int firstBlock) {
        nextBlock = firstBlock;
    }

    /**
     * Returns an unused port.
     * @throws IllegalStateException if there is none
     */
    public static int next() {
        return SHARED.allocate();
    }

    synchronized int allocate() {
        for (int tried = 0; tried < BLOCKS; tried++) {
            while (nextPort < blockEnd) {
                int port = nextPort++;
                if (isFree(port)) {
                    return port;
                }
            }
            tryReserve(FIRST + nextBlock * BLOCK_SIZE);
            nextBlock = (nextBlock + 1) % BLOCKS;
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + (FIRST + BLOCKS * BLOCK_SIZE));
    }

    private void tryReserve(int blockStart) {
        Socket reservation = new Socket();
        try {
            reservation.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), blockStart));
        } catch (IOException taken) {
            release(reservation);
            return;
        }
        reservations.add(reservation);
        if (reservations.size() > MAX_RESERVED_BLOCKS) {
            release(reservations.remove());
        }
        nextPort = blockStart + 1;
        blockEnd = blockStart + BLOCK_SIZE;
    }

    private static void release(Socket reservation) {
        try {
            reservation.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release a block of ports", e);
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
