/** Runs Matriarch behind ZooKeeper's server entry points. Source: SURFACE-10. May use: all modules. */
@NullMarked
package io.matriarch.dist.internal;

import org.jspecify.annotations.NullMarked;
