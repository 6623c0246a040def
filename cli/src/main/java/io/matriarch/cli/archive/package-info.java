/** Parses the arguments that name a point in the history of stored data. */
@NullMarked
package io.matriarch.cli.archive;

import org.jspecify.annotations.NullMarked;
