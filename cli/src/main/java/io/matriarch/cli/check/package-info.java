/**
 * Implements {@code server --check}, which explains how a server would interpret a zoo.cfg without starting it. It also tests the
 * limits and refusals in docs/reference/compatibility.md.
 *
 * <p>May use: wire, core, storage, server, admin.connection, cli.contact, cli.terminal.
 */
@NullMarked
package io.matriarch.cli.check;

import org.jspecify.annotations.NullMarked;
