/**
 * The options and the output of {@code matriarch adopt}.
 *
 * <p>May use: wire, server, admin, provision.adopt, provision.check, cli.check, cli.contact, cli.terminal.
 */
@NullMarked
package io.matriarch.cli.adopt;

import org.jspecify.annotations.NullMarked;
