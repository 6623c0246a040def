/**
 * The test of verdicts. It calls the reporting commands of a build while the parity generator runs its sequences, and compares each
 * verdict with what the harness knows (docs/internals/testing.md).
 */
package io.matriarch.compat.verdicts;
