/**
 * Elections and locks for the services of one host, over one streaming HTTP request each, as docs/reference/http.md specifies. Start at
 * {@code Sidecar}. May use: the candidate library, the admin client and Netty.
 */
@NullMarked
package io.matriarch.supervisor.sidecar;

import org.jspecify.annotations.NullMarked;
