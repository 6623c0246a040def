/**
 * The test tiers of docs/internals/testing.md, and the console output of a test run. A test without a tier annotation runs in {@code mvn
 * test}. This package uses only the JDK and JUnit.
 */
@NullMarked
package io.matriarch.junit;

import org.jspecify.annotations.NullMarked;
