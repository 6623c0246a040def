package io.matriarch.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Maps a SASL principal to its id in ACLs (SURFACE-8.2). The id is the short name from the {@code security.auth_to_local} rules, followed
 * by the host and realm unless they are removed. The rules use Hadoop's syntax:
 *
 * <pre>
 * RULE:[parts:format](condition)s/pattern/replacement/g    the first match applies; $0 is the realm, $1 the name, $2 the host
 * DEFAULT                                                  the first component, for principals in the default realm
 * </pre>
 */
public final class PrincipalNames {
    private static final Pattern PRINCIPAL = Pattern.compile("([^/@]*)(?:/([^/@]*))?@([^/@]*)");
    private static final Pattern RULE = Pattern.compile(
            "\\s*(?:(DEFAULT)|RULE:\\[(\\d+):([^\\]]*)](?:\\(([^)]*)\\))?" + "(?:s/([^/]*)/([^/]*)/(g)?)?)");
    private static final Pattern PARAMETER = Pattern.compile("\\$(\\d+)");

    private final List<Rule> rules;
    private final boolean keepsHost;
    private final boolean keepsRealm;

    /**
     * One mapping rule.
     *
     * @param parts the number of components that a principal must have, excluding the realm; -1 for DEFAULT
     */
    private record Rule(
            int parts,
            String format,
            @Nullable Pattern condition,
            @Nullable Pattern from,
            String to,
            boolean isRepeated) {}

    private PrincipalNames(List<Rule> rules, boolean keepsHost, boolean keepsRealm) {
        this.rules = rules;
        this.keepsHost = keepsHost;
        this.keepsRealm = keepsRealm;
    }

    /**
     * Parses {@code rules}. The flags say whether ids keep the host and the realm.
     *
     * @throws IllegalArgumentException if a rule is invalid; the message quotes it
     */
    public static PrincipalNames of(String rules, boolean keepsHost, boolean keepsRealm) {
        List<Rule> read = new ArrayList<>();
        String rest = rules.strip();
        while (!rest.isEmpty()) {
            Matcher matcher = RULE.matcher(rest);
            if (!matcher.lookingAt()) {
                throw new IllegalArgumentException("'" + rest + "' is not a valid rule; expected DEFAULT or"
                        + " RULE:[2:$1@$0](condition)s/pattern/replacement/");
            }
            read.add(rule(matcher));
            rest = rest.substring(matcher.end()).strip();
        }
        return new PrincipalNames(List.copyOf(read), keepsHost, keepsRealm);
    }

    private static Rule rule(Matcher read) {
        if (read.group(1) != null) {
            return new Rule(-1, "", null, null, "", false);
        }
        int parts = Integer.parseInt(read.group(2));
        Matcher parameters = PARAMETER.matcher(read.group(3));
        while (parameters.find()) {
            if (Integer.parseInt(parameters.group(1)) > parts) {
                throw new IllegalArgumentException("'" + read.group().strip() + "' refers to " + parameters.group()
                        + ", but " + parts + " is the last component");
            }
        }
        try {
            if (read.group(5) != null) {
                // The empty alternative always matches, so an invalid replacement fails here and not at login.
                Pattern.compile(read.group(5) + "|").matcher("").replaceFirst(read.group(6));
            }
            return new Rule(
                    parts,
                    read.group(3),
                    read.group(4) == null ? null : Pattern.compile(read.group(4)),
                    read.group(5) == null ? null : Pattern.compile(read.group(5)),
                    read.group(6) == null ? "" : read.group(6),
                    read.group(7) != null);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "'" + read.group().strip() + "' has an invalid pattern: " + e.getDescription(), e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "'" + read.group().strip() + "' has an invalid replacement: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the id of {@code principal} in ACLs. Deviation: if no rule matches, the id is the principal itself. ZooKeeper uses the
     * authorization id that the client requested.
     *
     * @param defaultRealm the default realm from krb5.conf; empty if there is none
     */
    public String idOf(String principal, String defaultRealm) {
        Matcher matcher = PRINCIPAL.matcher(principal);
        if (!matcher.matches()) {
            return principal;
        }
        String host = matcher.group(2);
        String realm = matcher.group(3);
        String[] parts =
                host == null ? new String[] {realm, matcher.group(1)} : new String[] {realm, matcher.group(1), host};
        String name = shortName(parts, defaultRealm);
        if (name == null) {
            return principal;
        }
        return name + (keepsHost && host != null ? "/" + host : "") + (keepsRealm ? "@" + realm : "");
    }

    /** Returns null if no rule matches, or if the first matching rule does not produce a simple name. */
    private @Nullable String shortName(String[] parts, String defaultRealm) {
        for (Rule rule : rules) {
            String name = rule.parts < 0 ? (defaultRealm.equals(parts[0]) ? parts[1] : null) : applied(rule, parts);
            if (name != null) {
                return name.indexOf('/') < 0 && name.indexOf('@') < 0 ? name : null;
            }
        }
        return null;
    }

    private static @Nullable String applied(Rule rule, String[] parts) {
        if (parts.length - 1 != rule.parts) {
            return null;
        }
        String text = PARAMETER
                .matcher(rule.format)
                .replaceAll(found -> Matcher.quoteReplacement(parts[Integer.parseInt(found.group(1))]));
        if (rule.condition != null && !rule.condition.matcher(text).matches()) {
            return null;
        }
        if (rule.from == null) {
            return text;
        }
        Matcher replaced = rule.from.matcher(text);
        return rule.isRepeated ? replaced.replaceAll(rule.to) : replaced.replaceFirst(rule.to);
    }
}
