/** Streams znode changes and leader changes as server-sent events. */
@NullMarked
package io.matriarch.console.stream;

import org.jspecify.annotations.NullMarked;
