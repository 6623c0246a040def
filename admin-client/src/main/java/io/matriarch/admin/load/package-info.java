/**
 * Ranks the clients and paths of an ensemble by load, for {@code ensemble top} and the console.
 *
 * <p>Source: docs/guide/monitoring.md.
 */
@NullMarked
package io.matriarch.admin.load;

import org.jspecify.annotations.NullMarked;
