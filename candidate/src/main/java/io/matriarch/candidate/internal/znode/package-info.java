/** Rules for znodes that need no session: paths, size limits, naming schemes, sequence numbers and result codes. */
@NullMarked
package io.matriarch.candidate.internal.znode;

import org.jspecify.annotations.NullMarked;
