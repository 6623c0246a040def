/**
 * Operator requests that wait for the core: snapshots, restores and leadership transfers.
 *
 * <p>May use: wire, core, server.link.
 */
@NullMarked
package io.matriarch.server.internal.operator;

import org.jspecify.annotations.NullMarked;
