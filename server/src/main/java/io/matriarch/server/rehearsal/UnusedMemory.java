package io.matriarch.server.rehearsal;

import io.matriarch.core.peer.PeerStatus;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returns the memory that the warm-up has touched to the operating system. A JVM that lacks one of the means keeps that part. */
final class UnusedMemory {
    private static final Logger LOG = LoggerFactory.getLogger(UnusedMemory.class);

    /**
     * Only a full collection frees the 50 MB of garbage that the warm-up promotes, and its pause grows with the live objects. Up to this
     * many znodes, watches and sessions, it is like a young collection under load. A larger server has a use for the memory anyway.
     */
    private static final long MAX_OBJECTS = 50_000;

    /** The collection also moves the znodes' data. */
    private static final long MAX_DATA_BYTES = 32L << 20;

    /** The JVM frees the compilers' pooled memory at this interval. */
    private static final long COMPILER_POOL_MILLIS = 5_000;

    private UnusedMemory() {}

    /** Blocks for a few seconds. */
    static void release(PeerStatus server) throws InterruptedException {
        shrinkHeap(
                (long) server.nodeCount() + server.watchCount() + server.sessionCount(), server.approximateDataBytes());
        TimeUnit.MILLISECONDS.sleep(COMPILER_POOL_MILLIS);
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            null,
                            null);
        } catch (JMException | IllegalArgumentException unsupported) {
            LOG.debug("this JVM does not release unused native memory", unsupported);
        }
    }

    /** Returns whether the server is small enough for a collection. */
    static boolean shrinkHeap(long objects, long dataBytes) {
        boolean isSmall = objects <= MAX_OBJECTS && dataBytes <= MAX_DATA_BYTES;
        if (isSmall) {
            System.gc();
        }
        return isSmall;
    }
}
