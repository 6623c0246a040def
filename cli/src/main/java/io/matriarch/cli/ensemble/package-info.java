/**
 * {@code matriarch ensemble}: inspects and operates a running ensemble of Matriarch servers, ZooKeeper servers or both. {@code verify}
 * joins as an in-memory observer and compares trees. {@code status} and {@code safe-to-stop} query each server once.
 *
 * <p>Sources: SURFACE-3; ZAB-4, ZAB-7 to ZAB-9, ZAB-15; DISK-9; CLIENT-3 to CLIENT-6. Uses {@code wire} for all encoding and decoding, and
 * {@code core.tree} for the tree. Uses blocking sockets, because only one command runs at a time.
 */
@NullMarked
package io.matriarch.cli.ensemble;

import org.jspecify.annotations.NullMarked;
