/**
 * Configures Logback for the server and the tools, with the properties and logger names of ZooKeeper. Start at {@code LogProvider}.
 *
 * <p>It is outside the server module, because an application that embeds a server chooses its own logging.
 */
@NullMarked
package io.matriarch.logging;

import org.jspecify.annotations.NullMarked;
