/** The options and the output of the {@code matriarch ensemble} commands, which run the admin client. */
@NullMarked
package io.matriarch.cli.ensemble;

import org.jspecify.annotations.NullMarked;
