package io.matriarch.admin.context;

import io.matriarch.candidate.internal.client.ClientKeys;
import io.matriarch.server.config.ToolConfig;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The keys of a context file. */
public final class ContextKeys {
    public static final String SERVERS = "matriarch.servers";
    public static final String ADMIN_URLS = "matriarch.adminUrls";
    public static final String AUTH = "matriarch.auth";
    public static final String ACL = "matriarch.acl";
    static final String QUORUM_JAAS = ToolConfig.QUORUM_JAAS;
    public static final String SECURE = "zookeeper.client.secure";
    public static final String JAAS = "java.security.auth.login.config";
    static final String KRB5 = "java.security.krb5.conf";

    private static final String CLIENT = "zookeeper.";
    private static final Set<String> QUORUM = ToolConfig.observerKeys();
    private static final Set<String> KNOWN = known();

    private ContextKeys() {}

    private static Set<String> known() {
        Set<String> keys = new TreeSet<>(QUORUM);
        keys.addAll(List.of(SERVERS, ADMIN_URLS, AUTH, ACL, QUORUM_JAAS, JAAS, KRB5, "jute.maxbuffer"));
        QUORUM.stream()
                .filter(key -> key.startsWith("ssl.quorum."))
                .forEach(key -> keys.add(key.replace("ssl.quorum.", "zookeeper.ssl.")));
        List.of(
                        "client.secure",
                        "clientCnxnSocket",
                        "fips-mode",
                        "request.timeout",
                        "sasl.client",
                        "sasl.clientconfig",
                        "sasl.client.username",
                        "sasl.client.canonicalize.hostname",
                        "server.principal",
                        "server.realm")
                .forEach(key -> keys.add(CLIENT + key));
        return keys;
    }

    /** Returns whether the key applies to connections to quorum ports. */
    static boolean isForQuorum(String key) {
        return QUORUM.contains(key) || key.equals(QUORUM_JAAS);
    }

    /** Returns whether the key is a setting of ZooKeeper's client or of the JVM. */
    static boolean isForClient(String key) {
        return !isForQuorum(key) && !List.of(SERVERS, ADMIN_URLS, AUTH, ACL).contains(key);
    }

    /** Returns whether the value is the path of a file. */
    public static boolean isFile(String key) {
        return key.matches(".*Store\\.\\w*([lL]ocation|Path)")
                || List.of(JAAS, KRB5, QUORUM_JAAS).contains(key);
    }

    /** Returns whether the value is known not to be a secret. */
    static boolean isPrintable(String key) {
        return KNOWN.contains(key) && !key.endsWith(".password");
    }

    /** Returns why the setting is invalid; null if it is valid. */
    static @Nullable String problem(String key, String value, Set<String> given) {
        String problem = ClientKeys.problem(key, value, given);
        if (problem != null) {
            return problem;
        } else if (value.isEmpty() && List.of(AUTH, ACL, JAAS, QUORUM_JAAS).contains(key)) {
            return key + " is empty; give it a value, or remove the line";
        } else if (key.matches("sslQuorum|ssl\\.quorum\\.(hostnameVerification|crl|ocsp)|quorum\\.auth\\.\\w+Sasl")) {
            return ClientKeys.switchProblem(key, value);
        } else if (List.of(SERVERS, ADMIN_URLS, ACL).contains(key)) {
            String extra = ClientKeys.extraText(value);
            return extra == null ? null : key + ": " + extra;
        } else if (KNOWN.contains(key) || ClientKeys.isKnown(key)) {
            return null;
        }
        String nearest = ToolConfig.similarKey(key, KNOWN);
        if (nearest != null && !(key.startsWith(CLIENT) && given.contains(nearest))) {
            return "unknown key " + key + "; did you mean " + nearest + "?";
        } else if (key.startsWith(CLIENT)) {
            return null; // each release of ZooKeeper's client adds settings
        }
        // Text that does not look like a setting may be a password.
        return (key.contains(".") && !value.isEmpty() ? "unknown key " + key : "expected KEY=VALUE with a known key")
                + "; docs/reference/security.md lists the keys";
    }
}
