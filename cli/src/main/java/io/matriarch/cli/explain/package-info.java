/**
 * {@code matriarch explain}: reconstructs elections from the election journals of all servers.
 *
 * <p>{@link io.matriarch.cli.explain.Journal} holds the entries of one server. {@link io.matriarch.cli.explain.Elections} aligns the clocks
 * of several journals and finds the elections. The other classes format one election as text, JSON or SVG.
 *
 * <p>Source: docs/elections.md. May use: cli.contact, server.journal, core.port.
 */
@NullMarked
package io.matriarch.cli.explain;

import org.jspecify.annotations.NullMarked;
