/** The options and the output of {@code matriarch history}, which runs {@code backup.history}. */
@NullMarked
package io.matriarch.cli.history;

import org.jspecify.annotations.NullMarked;
