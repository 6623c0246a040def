/**
 * Compat: the additions to ZooKeeper's shell, which need its package-private members. They exist only in the tarball's jar, and are
 * never published as a Maven artifact. Source: SURFACE-10. May use: all modules.
 */
@NullMarked
package org.apache.zookeeper;

import org.jspecify.annotations.NullMarked;
