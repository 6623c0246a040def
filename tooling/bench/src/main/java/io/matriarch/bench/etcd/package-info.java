/**
 * Runs etcd servers and provides a small gRPC client on raw sockets. As in {@code bench.load}, no client library affects the results.
 * <p>Uses {@code bench.ensemble} for processes and ports, and {@code bench.load} for results.
 */
@NullMarked
package io.matriarch.bench.etcd;

import org.jspecify.annotations.NullMarked;
