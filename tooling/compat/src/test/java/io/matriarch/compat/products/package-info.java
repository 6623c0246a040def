/** Failover tests of products that use ZooKeeper. The products run as processes, so the build does not depend on them. */
@NullMarked
package io.matriarch.compat.products;

import org.jspecify.annotations.NullMarked;
