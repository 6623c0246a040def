package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates unused loopback ports. They are below the ephemeral port range, so an outgoing connection cannot take the port of a stopped
 * server. One JVM never returns the same port twice.
 */
public final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int COUNT = 18_000;

    /** Parallel test JVMs of one module start in separate halves of the range. */
    private static final int FORK = Integer.getInteger("matriarch.fork", 0) % 2;

    private static final AtomicInteger NEXT =
            new AtomicInteger(FORK * COUNT / 2 + ThreadLocalRandom.current().nextInt(COUNT / 4));

    private FreePorts() {}

    /**
     * Returns an unused port.
     * @throws IllegalStateException if there is none
     */
    public static int next() {
        for (int tried = 0; tried < COUNT; tried++) {
            int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IllegalStateException("no free port between " + FIRST + " and " + (FIRST + COUNT));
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
