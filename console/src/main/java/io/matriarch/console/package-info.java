/**
 * Serves the web console and routes its HTTP API, on a server's admin port or on a port of its own.
 *
 * <p>{@code Console} handles requests after {@code RequestFilter} has checked them. {@code Api} passes each to a subpackage. The views of
 * the page are in the resources, one script each.
 *
 * <p>The leader history combines the election journals with the console's own polls. A cross marks the last contact before a failure. A
 * killed server records nothing, and ZooKeeper servers keep no journal. Such periods are unknown unless the console was polling. It polls
 * for an hour after the last request, and keeps the results in memory.
 *
 * <p>The JSON tab changes only whitespace. Large numbers, escapes, duplicate keys and the order of keys stay as stored. Control
 * characters, zero-width spaces and bidirectional controls appear as code points, such as U+202E. The API and the editor keep the
 * original text. The Hex tab shows the first 64 KiB. A long name loses its middle to an ellipsis. Its tooltip shows up to 1,000
 * characters.
 *
 * <p>The Tree view marks unreadable children with a lock, unless an older ZooKeeper server ignores ACLs for exists. "Show changes"
 * compares the data of a setData with the previous write in the list. Of several writes in a multi, it shows the last. A setAcl shows the
 * entries that it added and removed, once the previous ACL is in the list.
 *
 * <p>Source: docs/guide/console.md.
 */
@NullMarked
package io.matriarch.console;

import org.jspecify.annotations.NullMarked;
