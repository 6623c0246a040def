/** {@code matriarch bench reconnect}: measures how long clients take to reconnect after a restart of all servers. */
@NullMarked
package io.matriarch.bench.reconnect;

import org.jspecify.annotations.NullMarked;
