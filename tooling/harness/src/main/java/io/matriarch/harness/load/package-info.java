/**
 * A small load generator that implements the ZooKeeper client protocol on raw sockets. It uses one thread for all connections, so that the
 * server dominates the results. It has its own encoding and shares no code with the servers that it measures.
 * <p>Source: CLIENT-1-6. Uses the JDK and HdrHistogram.
 */
@NullMarked
package io.matriarch.harness.load;

import org.jspecify.annotations.NullMarked;
