/** Applies the caller's ACLs, through one ZooKeeper session for each set of credentials. */
@NullMarked
package io.matriarch.console.access;

import org.jspecify.annotations.NullMarked;
