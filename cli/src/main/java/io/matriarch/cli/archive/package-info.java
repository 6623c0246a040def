/** Parses the arguments that name stored data and a point in its history. */
@NullMarked
package io.matriarch.cli.archive;

import org.jspecify.annotations.NullMarked;
