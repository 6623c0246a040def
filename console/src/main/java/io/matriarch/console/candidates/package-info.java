/** Finds the leader elections among clients in the tree. */
@NullMarked
package io.matriarch.console.candidates;

import org.jspecify.annotations.NullMarked;
