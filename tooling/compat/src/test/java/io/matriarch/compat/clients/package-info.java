/** The candidate library with each supported release of ZooKeeper's client. */
@NullMarked
package io.matriarch.compat.clients;

import org.jspecify.annotations.NullMarked;
