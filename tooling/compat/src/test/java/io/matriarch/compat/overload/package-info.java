/**
 * The overload generator. From a seed, it mixes valid clients against server processes with a small heap, and compares the outcomes with
 * ZooKeeper's (docs/internals/testing.md).
 */
package io.matriarch.compat.overload;
