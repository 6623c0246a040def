/** Polls the servers for their status, elections, load and clients. */
@NullMarked
package io.matriarch.console.ensemble;

import org.jspecify.annotations.NullMarked;
