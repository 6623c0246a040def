/**
 * Compat: a replacement for a class of ZooKeeper's shell. It exists only in the tarball's jar. Source: SURFACE-10. May use: ZooKeeper's
 * client and Commons CLI.
 */
@NullMarked
package org.apache.zookeeper.cli;

import org.jspecify.annotations.NullMarked;
