package io.matriarch.cli.shell;

import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.wire.text.Hex;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.zookeeper.data.Stat;

/** Formats a znode's Stat as zkCli's eleven lines or as JSON fields. */
final class StatLines {
    private StatLines() {}

    /** Returns {@code name = value} lines with zkCli's names. Zxids and session ids are hexadecimal, and times are in UTC. */
    static String text(Screen screen, Stat stat) {
        StringJoiner lines = new StringJoiner("\n");
        Map<String, Object> fields = fields(stat);
        zkCliNames()
                .forEach(
                        (field, name) -> lines.add(screen.ink(AnsiStyle.FAINT, name + " =") + " " + fields.get(field)));
        return lines.toString();
    }

    /** Returns all fields under their protocol names. */
    static Map<String, Object> fields(Stat stat) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("czxid", Hex.of(stat.getCzxid()));
        fields.put("ctime", Instant.ofEpochMilli(stat.getCtime()).toString());
        fields.put("mzxid", Hex.of(stat.getMzxid()));
        fields.put("mtime", Instant.ofEpochMilli(stat.getMtime()).toString());
        fields.put("pzxid", Hex.of(stat.getPzxid()));
        fields.put("cversion", stat.getCversion());
        fields.put("version", stat.getVersion());
        fields.put("aversion", stat.getAversion());
        fields.put("ephemeralOwner", Hex.of(stat.getEphemeralOwner()));
        fields.put("dataLength", stat.getDataLength());
        fields.put("numChildren", stat.getNumChildren());
        return fields;
    }

    private static Map<String, String> zkCliNames() {
        Map<String, String> names = new LinkedHashMap<>();
        names.put("czxid", "cZxid");
        names.put("ctime", "ctime");
        names.put("mzxid", "mZxid");
        names.put("mtime", "mtime");
        names.put("pzxid", "pZxid");
        names.put("cversion", "cversion");
        names.put("version", "dataVersion");
        names.put("aversion", "aclVersion");
        names.put("ephemeralOwner", "ephemeralOwner");
        names.put("dataLength", "dataLength");
        names.put("numChildren", "numChildren");
        return names;
    }
}
