/**
 * The work behind the commands of {@code matriarch shell}: its session, quotas, membership changes and operations on whole subtrees.
 *
 * <p>Source: CLIENT-14, CLIENT-15, SURFACE-11. May use: admin.batch, admin.connection, core.quorum, the ZooKeeper client.
 */
@NullMarked
package io.matriarch.admin.znode;

import org.jspecify.annotations.NullMarked;
