/**
 * {@code matriarch ensemble status}: derives health, warnings and a failover forecast from the state of the servers. The console shows the
 * same data.
 *
 * <p>Source: SURFACE-3. May use: cli.ensemble.discovery, cli.ensemble.restart.
 */
@NullMarked
package io.matriarch.admin.status;

import org.jspecify.annotations.NullMarked;
