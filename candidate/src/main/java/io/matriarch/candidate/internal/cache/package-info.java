/** Local copies of a znode, a subtree or a group's members, which watches keep up to date. */
@NullMarked
package io.matriarch.candidate.internal.cache;

import org.jspecify.annotations.NullMarked;
