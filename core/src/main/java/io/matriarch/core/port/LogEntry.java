package io.matriarch.core.port;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;

/**
 * One record of the transaction log.
 *
 * @param zxid the zxid, equal to the one in the payload's header
 * @param payload the header, body and optional digest, exactly as proposed (ZAB-6.1)
 */
public record LogEntry(Zxid zxid, Bytes payload) {}
