/**
 * Runs a command while this instance leads, as docs/reference/elect.md specifies. Start at {@code ElectRun}. May use: the candidate library
 * and the admin client.
 */
@NullMarked
package io.matriarch.supervisor.elect;

import org.jspecify.annotations.NullMarked;
