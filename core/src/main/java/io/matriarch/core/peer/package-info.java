/**
 * The state machine of a whole server. {@link io.matriarch.core.peer.Peer#step} takes one event and returns effects. Each role is one
 * object, and one class performs all transitions.
 *
 * <p>Specification: docs/internals/architecture.md, ELECTION-4, docs/internals/protocol/zab.md. May depend on all other core packages.
 */
package io.matriarch.core.peer;
