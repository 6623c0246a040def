/**
 * The policy that isolates applications from each other (ADR 21): private subtrees, grants, roles and revocations. It is an immutable
 * value, which the tree parses from one znode. {@code AccessControl} applies it.
 *
 * <p>May use: wire.
 */
@NullMarked
package io.matriarch.core.isolation;

import org.jspecify.annotations.NullMarked;
