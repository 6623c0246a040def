/**
 * Connections to client ports: addresses, sockets, TLS, credentials and four-letter words.
 *
 * <p>Source: SURFACE-3.
 */
@NullMarked
package io.matriarch.admin.connection;

import org.jspecify.annotations.NullMarked;
