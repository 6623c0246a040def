/**
 * Tables for what there may be a million of.
 *
 * <p>May use: nothing.
 */
@NullMarked
package io.matriarch.core.table;

import org.jspecify.annotations.NullMarked;
