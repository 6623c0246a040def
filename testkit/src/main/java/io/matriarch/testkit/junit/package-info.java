/**
 * JUnit 5 support. Annotate a test class or method with {@link io.matriarch.testkit.junit.Matriarch}, or register a {@link
 * io.matriarch.testkit.junit.MatriarchExtension} field. This package requires junit-jupiter-api, which your project must provide. The rest
 * of the test kit does not depend on JUnit.
 */
@NullMarked
package io.matriarch.testkit.junit;

import org.jspecify.annotations.NullMarked;
