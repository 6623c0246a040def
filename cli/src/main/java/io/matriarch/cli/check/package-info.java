/**
 * Implements {@code server --check}, which explains how a server would interpret a zoo.cfg without starting it.
 *
 * <p>May use: server with its config, cli.terminal.
 */
@NullMarked
package io.matriarch.cli.check;

import org.jspecify.annotations.NullMarked;
