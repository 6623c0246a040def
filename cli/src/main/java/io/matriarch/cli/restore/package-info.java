/** The options and the output of {@code matriarch restore}, which runs {@code backup.restore}. */
@NullMarked
package io.matriarch.cli.restore;

import org.jspecify.annotations.NullMarked;
