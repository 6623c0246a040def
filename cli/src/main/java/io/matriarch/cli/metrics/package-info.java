/** The option {@code --metrics} of {@code elect} and the sidecar. */
@NullMarked
package io.matriarch.cli.metrics;

import org.jspecify.annotations.NullMarked;
