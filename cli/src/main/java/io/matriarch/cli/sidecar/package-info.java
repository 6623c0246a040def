/**
 * {@code matriarch sidecar}: elections and locks for the services of one host, over one streaming HTTP request each. Start at {@code
 * SidecarCommand}. May use: the candidate library and Netty.
 */
@NullMarked
package io.matriarch.cli.sidecar;

import org.jspecify.annotations.NullMarked;
