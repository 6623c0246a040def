/**
 * Flow control: decides when a connection may send requests ({@code RequestBacklog}, {@code RequestThrottle}), receive output
 * ({@code SendWindow}) or cause more work ({@code ConnectionTurns}). It knows a connection only by its id, and never closes one.
 *
 * <p>Source: CLIENT-17 and ADR 14. May use no sibling package.
 */
@NullMarked
package io.matriarch.core.request.flow;

import org.jspecify.annotations.NullMarked;
