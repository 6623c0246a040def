/**
 * Adds, removes and replaces the members of a running ensemble. Start at {@code MemberChange}.
 *
 * <p>Source: docs/guide/maintenance.md, ZAB-14.
 */
@NullMarked
package io.matriarch.admin.member;

import org.jspecify.annotations.NullMarked;
