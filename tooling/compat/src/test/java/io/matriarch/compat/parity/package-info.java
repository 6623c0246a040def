/**
 * The parity generator. From a seed, it draws a sequence of ordinary events, runs it on ZooKeeper servers and on Matriarch servers, and
 * checks that no outcome is worse on Matriarch (docs/internals/testing.md).
 */
package io.matriarch.compat.parity;
