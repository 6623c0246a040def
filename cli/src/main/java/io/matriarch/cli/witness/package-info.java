/** The options of {@code matriarch witness}. The work is in {@code supervisor.witness}. */
@NullMarked
package io.matriarch.cli.witness;

import org.jspecify.annotations.NullMarked;
