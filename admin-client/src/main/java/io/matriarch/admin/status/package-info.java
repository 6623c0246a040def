/**
 * Derives health, warnings and a failover forecast from the state of the servers, for {@code ensemble status} and the console.
 *
 * <p>Source: SURFACE-3.
 */
@NullMarked
package io.matriarch.admin.status;

import org.jspecify.annotations.NullMarked;
