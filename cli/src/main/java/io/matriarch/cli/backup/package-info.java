/** The options and the output of {@code matriarch backup}, which runs {@code backup.agent}. */
@NullMarked
package io.matriarch.cli.backup;

import org.jspecify.annotations.NullMarked;
