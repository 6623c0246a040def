/** The options and the output of {@code matriarch recover}, which runs {@code backup.recover}. */
@NullMarked
package io.matriarch.cli.recover;

import org.jspecify.annotations.NullMarked;
