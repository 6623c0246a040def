/**
 * The JSON mapper, and records as JSON lines for the election journal and the responses to Matriarch's own four-letter words.
 *
 * <p>Source: docs/guide/elections.md. May use: wire.
 */
@NullMarked
package io.matriarch.server.json;

import org.jspecify.annotations.NullMarked;
