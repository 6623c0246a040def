/**
 * A build step that changes the libraries in the launchers' jar where they offer no setting or extension point. It disables the server in
 * ZooKeeper's library, replaces the input loop of its shell, skips a DNS lookup of its client, removes its references to the Servlet API,
 * and upgrades picocli's class files. It changes none of Matriarch's own classes. The Maven Shade plugin merges and relocates the libraries
 * beforehand. Start at {@link io.matriarch.bundle.BundleJar}.
 *
 * <p>Source: docs/internals/architecture.md. May use: ASM.
 */
@NullMarked
package io.matriarch.bundle;

import org.jspecify.annotations.NullMarked;
