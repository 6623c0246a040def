/**
 * Compat: as {@code org.apache.zookeeper}.
 */
@NullMarked
package org.apache.zookeeper.server.embedded;

import org.jspecify.annotations.NullMarked;
