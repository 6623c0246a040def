/**
 * In-process servers and ensembles for tests, with real loopback sockets, real files in a temporary directory, and fault injection. Start
 * at {@link io.matriarch.testkit.TestEnsemble}.
 *
 * <p>May use: server and its public API.
 */
@NullMarked
package io.matriarch.testkit;

import org.jspecify.annotations.NullMarked;
