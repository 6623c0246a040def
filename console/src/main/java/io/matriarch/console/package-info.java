/**
 * {@code matriarch console}: a web UI and an HTTP API for an ensemble.
 *
 * <p>{@link io.matriarch.console.Console} handles HTTP requests after {@link io.matriarch.console.RequestFilter} has checked them. {@link
 * io.matriarch.console.Api} gets server status from {@link io.matriarch.console.ensemble.EnsembleMonitor}, and reads znodes through a session
 * with the caller's credentials. The web page is in the resources.
 *
 * <p>Source: docs/console.md. May use: server.http, cli.contact, cli.ensemble.discovery, cli.ensemble.status, cli.explain,
 * cli.batch, ZooKeeper's client.
 */
@NullMarked
package io.matriarch.console;

import org.jspecify.annotations.NullMarked;
