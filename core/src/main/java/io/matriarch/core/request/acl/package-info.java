/**
 * Derives identities from credentials, and evaluates ACLs against them. The schemes are settings, and are in the parent package.
 *
 * <p>Source: CLIENT-11. May use no sibling package.
 */
@NullMarked
package io.matriarch.core.request.acl;

import org.jspecify.annotations.NullMarked;
