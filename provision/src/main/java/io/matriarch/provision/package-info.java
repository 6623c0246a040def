/** Sets up, checks, adopts and updates the servers of an ensemble. */
@NullMarked
package io.matriarch.provision;

import org.jspecify.annotations.NullMarked;
