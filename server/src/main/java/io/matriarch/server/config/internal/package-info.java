/**
 * Reloads credentials while the server runs. Not public API.
 *
 * <p>Source: SURFACE-8.2 and SURFACE-8.4. May use: storage.
 */
@NullMarked
package io.matriarch.server.config.internal;

import org.jspecify.annotations.NullMarked;
