/**
 * The election journal: a persistent record of this server's elections, which explains why a leader was elected and how long it took.
 *
 * <p>Source: docs/guide/elections.md. May use: wire, core.port, core.quorum, storage, server.json.
 */
@NullMarked
package io.matriarch.server.journal;

import org.jspecify.annotations.NullMarked;
