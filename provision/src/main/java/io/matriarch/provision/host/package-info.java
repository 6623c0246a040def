/**
 * Access to the hosts of an ensemble. {@code HostAccess} is the only way to a host, and {@code SshHostAccess} implements it with ssh and
 * the {@code setup} script.
 *
 * <p>Source: docs/reference/deploy.md.
 */
@NullMarked
package io.matriarch.provision.host;

import org.jspecify.annotations.NullMarked;
