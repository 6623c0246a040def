/**
 * Inspects a ZooKeeper installation, and plans its migration to Matriarch and the rollback.
 *
 * <p>Source: SURFACE-1, SURFACE-10, SURFACE-12. May use: wire, storage, server, admin, provision.check.
 */
@NullMarked
package io.matriarch.provision.adopt;

import org.jspecify.annotations.NullMarked;
