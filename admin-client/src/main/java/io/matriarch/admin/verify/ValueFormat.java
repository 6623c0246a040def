package io.matriarch.admin.verify;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.text.Escapes;
import io.matriarch.wire.text.Hex;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats values on one line, without control characters that a terminal would interpret. */
public final class ValueFormat {
    private static final int MAX_DATA_BYTES = 60;

    private ValueFormat() {}

    /** Formats data as text if it is UTF-8 without control characters, and otherwise in hexadecimal. Long data is truncated. */
    static String data(@Nullable Bytes data) {
        if (data == null) {
            return "no data";
        }
        Bytes start = data.length() > MAX_DATA_BYTES ? data.slice(0, MAX_DATA_BYTES) : data;
        String rest = data.length() > MAX_DATA_BYTES ? "… (" + data.length() + " bytes)" : "";
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(start.array(), start.offset(), start.length()))
                    .toString();
            if (text.chars().noneMatch(Character::isISOControl)) {
                return "\"" + text + "\"" + rest;
            }
        } catch (CharacterCodingException notText) {
            // Falls through to hexadecimal.
        }
        return "0x" + HexFormat.of().formatHex(start.toByteArray()) + rest;
    }

    /** Formats all fields of a Stat. */
    static String stat(Stat stat) {
        return "czxid " + Hex.of(stat.czxid()) + " mzxid " + Hex.of(stat.mzxid()) + " pzxid " + Hex.of(stat.pzxid())
                + " ctime "
                + stat.ctime() + " mtime " + stat.mtime() + " version " + stat.version() + " cversion "
                + stat.cversion()
                + " aversion " + stat.aversion() + " owner " + Hex.of(stat.ephemeralOwner()) + " length "
                + stat.dataLength() + " children " + stat.numChildren();
    }

    /** Formats an ACL. */
    static String acl(@Nullable List<Acl> acl) {
        return acl == null
                ? "no ACL"
                : acl.stream()
                        .map(entry -> entry.id().scheme() + ":" + entry.id().id() + ":" + entry.perms())
                        .map(Escapes::printable)
                        .collect(Collectors.joining(", ", "[", "]"));
    }
}
