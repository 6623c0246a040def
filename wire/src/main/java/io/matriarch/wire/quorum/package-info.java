/**
 * The messages on the quorum port: quorum packets and the records in their data.
 *
 * <p>Source: ZAB-3, ZAB-4, ZAB-12 and ZAB-13. Uses {@code io.matriarch.wire} only.
 */
@NullMarked
package io.matriarch.wire.quorum;

import org.jspecify.annotations.NullMarked;
