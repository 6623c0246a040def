/**
 * {@code matriarch shell}: a client shell with zkCli's commands and options (SURFACE-11), built on the Apache ZooKeeper client. {@link
 * io.matriarch.cli.shell.Shell} executes lines from arguments, a pipe or a terminal. Each command is a {@link io.matriarch.cli.shell.Verb},
 * and all output goes through {@link io.matriarch.cli.shell.Screen}.
 *
 * <p>May use: the ZooKeeper client, picocli, JLine, Jackson, admin.batch, admin.znode, backup.transfer, cli.option.
 * Loaded only when the shell is started.
 */
@NullMarked
package io.matriarch.cli.shell;

import org.jspecify.annotations.NullMarked;
