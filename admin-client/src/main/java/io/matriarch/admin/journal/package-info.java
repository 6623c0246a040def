/**
 * {@code matriarch explain}: reconstructs elections from the election journals of all servers.
 *
 * <p>{@link io.matriarch.admin.journal.Journal} holds the entries of one server. {@link io.matriarch.admin.journal.Elections} aligns the clocks
 * of several journals and finds the elections. The other classes format one election as text, JSON or SVG.
 *
 * <p>Source: docs/elections.md. May use: cli.contact, server.journal, core.port.
 */
@NullMarked
package io.matriarch.admin.journal;

import org.jspecify.annotations.NullMarked;
