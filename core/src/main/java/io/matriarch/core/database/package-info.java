/**
 * The database of one server, which connects the log to the client service: {@link io.matriarch.core.database.Database}.
 *
 * <p>Source: DISK-3 and DISK-7, CLIENT-13.3. May use: wire, {@code core.port}, {@code core.tree}.
 */
@NullMarked
package io.matriarch.core.database;

import org.jspecify.annotations.NullMarked;
