/**
 * The runner of {@code bin/release-check}, which docs/internals/testing.md describes. It knows no suite: {@code tooling/check/parts}
 * declares them. Only this file may use more than the JDK, because the script compiles the others without Maven.
 */
@NullMarked
package io.matriarch.check;

import org.jspecify.annotations.NullMarked;
