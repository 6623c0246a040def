/**
 * The four-letter words of the client port.
 *
 * <p>Source: SURFACE-3. May use: wire, core, server.config, server.metrics, server.internal.inspection.
 */
@NullMarked
package io.matriarch.server.internal.words;

import org.jspecify.annotations.NullMarked;
