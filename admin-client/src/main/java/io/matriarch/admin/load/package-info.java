/**
 * {@code matriarch ensemble top}: ranks the clients and paths of an ensemble by load. The console shows the same data.
 *
 * <p>Source: docs/monitoring.md. May use: cli.ensemble.discovery, server.internal.load.
 */
@NullMarked
package io.matriarch.admin.load;

import org.jspecify.annotations.NullMarked;
