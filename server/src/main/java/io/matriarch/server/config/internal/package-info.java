/**
 * The declarations of all settings, and credentials that are reloaded while the server runs. Not public API.
 *
 * <p>Source: SURFACE-1, SURFACE-8.2 and SURFACE-8.4. May use: core, storage.
 */
@NullMarked
package io.matriarch.server.config.internal;

import org.jspecify.annotations.NullMarked;
