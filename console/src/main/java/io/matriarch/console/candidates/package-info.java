/** Finds the leader elections among clients in the tree, and passes operators' requests to their leaders. */
@NullMarked
package io.matriarch.console.candidates;

import org.jspecify.annotations.NullMarked;
