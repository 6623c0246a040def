/**
 * The extension point for custom client authentication: {@link io.matriarch.server.auth.AuthenticationScheme}.
 *
 * <p>May use: core.request.
 */
@NullMarked
package io.matriarch.server.auth;

import org.jspecify.annotations.NullMarked;
