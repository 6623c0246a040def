/** Converters for option values that several commands share. May use: no other Matriarch package. */
@NullMarked
package io.matriarch.cli.option;

import org.jspecify.annotations.NullMarked;
