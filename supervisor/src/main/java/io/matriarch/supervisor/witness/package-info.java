/**
 * Closes the session of a local process when it dies, if it has registered a last will. The protocol is in docs/reference/libraries.md. May
 * use: the candidate library and the admin client.
 */
@NullMarked
package io.matriarch.supervisor.witness;

import org.jspecify.annotations.NullMarked;
