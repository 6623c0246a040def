/**
 * Measures which clients and paths cause a server's load, for {@code matriarch ensemble top}.
 *
 * <p>Source: docs/guide/monitoring.md. May use: wire.
 */
@NullMarked
package io.matriarch.server.internal.load;

import org.jspecify.annotations.NullMarked;
