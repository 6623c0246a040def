/**
 * Compat: main classes that ZooKeeper's scripts and wrappers start by name. They replace ZooKeeper's classes in the tarball's jar, and are
 * never published as a Maven artifact. Source: SURFACE-10. May use: all modules.
 */
@NullMarked
package org.apache.zookeeper;

import org.jspecify.annotations.NullMarked;
