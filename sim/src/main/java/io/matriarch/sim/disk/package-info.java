/**
 * An in-memory disk that guarantees only fsynced data. A power loss tears or drops the rest.
 * <p>Source: docs/internals/testing.md, ZAB-18 (41). May use: {@code sim.time}, storage, wire.
 */
package io.matriarch.sim.disk;
