/**
 * Memory-efficient hash tables for millions of entries.
 *
 * <p>May use: nothing.
 */
@NullMarked
package io.matriarch.core.table;

import org.jspecify.annotations.NullMarked;
