/** Reads and writes znodes for the API, and reads their past changes. */
@NullMarked
package io.matriarch.console.znode;

import org.jspecify.annotations.NullMarked;
