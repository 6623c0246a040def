/**
 * {@code matriarch history}: lists the changes to a subtree from a backup or a data directory. It holds one tree and the session records in
 * memory, and reads the log twice: for the summary, and to print each change.
 *
 * <p>Source: docs/backup.md. May use: wire, core, server, cli.archive, cli.contact, cli.subtree, cli.terminal, picocli, Jackson, java-diff-utils.
 */
@NullMarked
package io.matriarch.backup.history;

import org.jspecify.annotations.NullMarked;
