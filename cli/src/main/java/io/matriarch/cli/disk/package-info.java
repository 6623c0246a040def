/**
 * The options and the output of the {@code log}, {@code snapshot} and {@code purge} commands. Start at {@link
 * io.matriarch.cli.disk.LogCommand}.
 *
 * <p>Source: SURFACE-10.2. May use: wire, storage, server, backup.archive, backup.disk, picocli, Jackson.
 */
@NullMarked
package io.matriarch.cli.disk;

import org.jspecify.annotations.NullMarked;
