/**
 * The directory that {@code matriarch init} creates. {@code Inventory} holds its state, and {@code EnsembleDirectory} derives all other
 * files from that state. This package makes no connection, and is the only one that uses Bouncy Castle.
 *
 * <p>Source: docs/guide/deploy.md.
 */
@NullMarked
package io.matriarch.provision.directory;

import org.jspecify.annotations.NullMarked;
