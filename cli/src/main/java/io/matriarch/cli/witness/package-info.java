/** {@code matriarch witness}: closes the session of a local process when it dies, if it has registered a last will. */
@NullMarked
package io.matriarch.cli.witness;

import org.jspecify.annotations.NullMarked;
