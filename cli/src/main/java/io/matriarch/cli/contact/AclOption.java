package io.matriarch.cli.contact;

import io.matriarch.admin.context.Context;
import io.matriarch.wire.Permission;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The {@code --acl} option of commands that create znodes for a service. */
public final class AclOption {
    private static final Pattern ENTRY = Pattern.compile("([^:,]+):(.*?):([cdrwa]+)(?:,|$)");

    /** Finds the start of another entry inside an id: any scheme after invalid permissions, or a built-in scheme after a separator. */
    private static final Pattern MERGED_ENTRY =
            Pattern.compile(":[^:,\\\\]*,[^:,=]+:|[,;]\\s*(?:world|auth|digest|ip|sasl|x509):");

    @Option(
            names = "--acl",
            paramLabel = "ACL",
            description = "ACL of new znodes and their new parents, such as auth::cdrwa,world:anyone:r. Default: the"
                    + " context's matriarch.acl, else world:anyone:cdrwa.")
    private @Nullable String flag;

    /** Returns the ACL of the option, else of the context, else the open ACL. Throws IllegalArgumentException if it is invalid. */
    public List<ACL> entries(@Nullable Context context) {
        String text = flag != null || context == null ? flag : context.acl();
        try {
            return text == null ? ZooDefs.Ids.OPEN_ACL_UNSAFE : parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    (flag == null ? "matriarch.acl in " + context : "--acl") + ": " + e.getMessage(), e);
        }
    }

    /** Parses an ACL, or throws IllegalArgumentException. An id may contain colons and commas, so the permissions mark an entry's end. */
    public static List<ACL> parse(String text) {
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
            throw new IllegalArgumentException("'" + text.substring(end)
                    + "' is not a valid ACL; expected scheme:id:perms[,…] with perms from the letters "
                    + Permission.LETTERS
                    + ", such as world:anyone:r,auth::cdrwa");
        }
        return acl;
    }
}
