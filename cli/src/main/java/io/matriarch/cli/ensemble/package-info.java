/**
 * {@code matriarch ensemble}: inspects and operates a running ensemble of Matriarch servers, ZooKeeper servers or both. The subcommands
 * are in the subpackages. They use blocking sockets, because only one command runs at a time.
 *
 * <p>Source: SURFACE-3. May use: its subpackages.
 */
@NullMarked
package io.matriarch.cli.ensemble;

import org.jspecify.annotations.NullMarked;
