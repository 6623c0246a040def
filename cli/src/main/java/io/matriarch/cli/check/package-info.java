/**
 * The options and the output of {@code server --check}.
 *
 * <p>May use: wire, server, admin, provision.check, cli.contact, cli.terminal.
 */
@NullMarked
package io.matriarch.cli.check;

import org.jspecify.annotations.NullMarked;
