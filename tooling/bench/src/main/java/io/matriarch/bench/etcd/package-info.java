/**
 * Runs etcd servers and provides a small gRPC client on raw sockets. As in {@code harness.load}, no client library affects the results.
 */
@NullMarked
package io.matriarch.bench.etcd;

import org.jspecify.annotations.NullMarked;
