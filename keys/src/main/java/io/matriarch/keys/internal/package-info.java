/**
 * Reads keys, certificates and other small files for servers and clients; see docs/reference/security.md. Depends only on the JDK. Not for
 * applications.
 */
@NullMarked
package io.matriarch.keys.internal;

import org.jspecify.annotations.NullMarked;
