/** A TCP proxy that injects network faults, and its interceptors for the client protocol. */
@NullMarked
package io.matriarch.harness.proxy;

import org.jspecify.annotations.NullMarked;
