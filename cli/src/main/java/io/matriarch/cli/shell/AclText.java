package io.matriarch.cli.shell;

import io.matriarch.cli.contact.AclOption;
import io.matriarch.wire.Permission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.data.ACL;

/** Parses and formats ACLs as {@code scheme:id:perms[,…]}. */
final class AclText {
    private AclText() {}

    static List<ACL> parse(String text) throws ShellException {
        try {
            return AclOption.parse(text);
        } catch (IllegalArgumentException e) {
            throw ShellException.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Formats each entry on two lines, like zkCli. */
    static String text(List<ACL> acl) {
        List<String> lines = new ArrayList<>();
        for (ACL entry : acl) {
            lines.add("'" + entry.getId().getScheme() + ",'" + entry.getId().getId());
            lines.add(": " + Permission.letters(entry.getPerms()));
        }
        return String.join("\n", lines);
    }

    static List<Map<String, Object>> fields(List<ACL> acl) {
        List<Map<String, Object>> fields = new ArrayList<>();
        for (ACL entry : acl) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("scheme", entry.getId().getScheme());
            one.put("id", entry.getId().getId());
            one.put("perms", Permission.letters(entry.getPerms()));
            fields.add(one);
        }
        return fields;
    }
}
