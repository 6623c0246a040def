/**
 * Manages real Matriarch and ZooKeeper server processes through one API. It writes {@code zoo.cfg} and {@code myid}, starts servers, waits
 * until they serve, kills them, and restarts them, optionally as the other implementation. The benchmarks and the tests in {@code compat}
 * use it.
 * <p>Source: SURFACE-1 (settings), 3 (four-letter words), 12 (directories).
 */
@NullMarked
package io.matriarch.harness.ensemble;

import org.jspecify.annotations.NullMarked;
