/**
 * The interface between the core and its host: events, effects, and the IDs and times that they carry. All are plain values.
 *
 * <p>Specification: docs/internals/architecture.md. May depend on: wire, {@code core.quorum} for configurations, and {@code core.tree} for
 * the recovered database.
 */
package io.matriarch.core.port;
