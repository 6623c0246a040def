/**
 * Connections from commands to servers: addresses, sockets, TLS, credentials, four-letter words, and the related options.
 *
 * <p>Source: SURFACE-3. May use: cli.option, the candidate library, ZooKeeper's client and picocli.
 */
@NullMarked
package io.matriarch.cli.contact;

import org.jspecify.annotations.NullMarked;
