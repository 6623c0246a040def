package io.matriarch.cli.shell;

import io.matriarch.wire.Permission;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Parses and formats ACLs as {@code scheme:id:perms[,…]}. An id may contain colons and commas, so the permissions mark an entry's end. */
final class AclText {
    private static final Pattern ENTRY = Pattern.compile("([^:,]+):(.*?):([cdrwa]+)(?:,|$)");

    /** Finds the start of another entry inside an id: any scheme after invalid permissions, or a built-in scheme after a separator. */
    private static final Pattern MERGED_ENTRY =
            Pattern.compile(":[^:,\\\\]*,[^:,=]+:|[,;]\\s*(?:world|auth|digest|ip|sasl|x509):");

    private AclText() {}

    static List<ACL> parse(String text) throws ShellException {
        List<ACL> acl = new ArrayList<>();
        Matcher entry = ENTRY.matcher(text);
        int end = 0;
        while (end < text.length()
                && entry.find(end)
                && entry.start() == end
                && !MERGED_ENTRY.matcher(entry.group(2)).find()) {
            acl.add(new ACL(Permission.bits(entry.group(3)), new Id(entry.group(1), entry.group(2))));
            end = entry.end();
        }
        if (acl.isEmpty() || end < text.length()) {
            throw ShellException.usage("'" + text.substring(end)
                    + "' is not a valid ACL; expected scheme:id:perms[,…] with perms from the letters "
                    + Permission.LETTERS
                    + ", such as world:anyone:r,auth::cdrwa");
        }
        return acl;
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
