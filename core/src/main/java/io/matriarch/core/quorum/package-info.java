/**
 * Ensemble membership and quorum rules.
 *
 * <p>Specification: ELECTION-5, ZAB-14. May depend on: wire.
 */
package io.matriarch.core.quorum;
