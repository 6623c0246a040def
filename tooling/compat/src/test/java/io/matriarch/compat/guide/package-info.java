/**
 * The soak of the guide's first examples for services. {@code src/test/guide} has the code that the pages leave to the reader. See
 * docs/internals/testing.md.
 */
package io.matriarch.compat.guide;
