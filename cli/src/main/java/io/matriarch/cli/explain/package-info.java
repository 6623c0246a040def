/** The options of {@code matriarch explain}, which prints the elections that {@code admin.journal} finds. */
@NullMarked
package io.matriarch.cli.explain;

import org.jspecify.annotations.NullMarked;
