package io.matriarch.spring;

import io.matriarch.candidate.internal.client.ClientKeys;
import io.matriarch.candidate.internal.client.SecretText;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Rejects a mistake in the properties that would mean plaintext, an open ACL or another identity. The error names the file and line. Spring
 * Boot's own report of an unknown key would print its value, which may be a password.
 */
final class SecurityPropertyCheck {
    private static final ConfigurationPropertyName ROOT = ConfigurationPropertyName.of(CandidateProperties.PREFIX);
    private static final Set<String> GROUPS = Set.of("auth", "acl", "ssl", "clientproperties");
    private static final Set<String> AUTH = Set.of("scheme", "credentials");
    private static final Set<String> SSL = Set.of(
            "enabled",
            "key-store",
            "key-store-password",
            "key-store-type",
            "trust-store",
            "trust-store-password",
            "trust-store-type",
            "verify-hostname");

    private SecurityPropertyCheck() {}

    /** Throws IllegalArgumentException at the first mistake. */
    static void run(Environment environment) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            // A variable is the way to pass an unusual password unchanged, and its name has lost its case and its
            // hyphens.
            if (source instanceof IterableConfigurationPropertySource names
                    && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
                names.stream().filter(ROOT::isAncestorOf).forEach(name -> check(environment, source, name));
            }
        }
    }

    private static void check(
            Environment environment, ConfigurationPropertySource source, ConfigurationPropertyName name) {
        ConfigurationProperty property = source.getConfigurationProperty(name);
        String problem = property == null || isOverridden(environment, source, name)
                ? null
                : problem(environment, name, String.valueOf(property.getValue()));
        if (property != null && problem != null) {
            throw new IllegalArgumentException("Invalid " + name + " in " + property.getOrigin() + ": " + problem);
        }
    }

    private static boolean isOverridden(
            Environment environment, ConfigurationPropertySource source, ConfigurationPropertyName name) {
        for (ConfigurationPropertySource earlier : ConfigurationPropertySources.get(environment)) {
            if (earlier.getConfigurationProperty(name) != null) {
                return !Objects.equals(earlier.getUnderlyingSource(), source.getUnderlyingSource());
            }
        }
        return false;
    }

    private static @Nullable String problem(Environment environment, ConfigurationPropertyName name, String value) {
        String group = name.getElement(ROOT.getNumberOfElements(), Form.UNIFORM);
        StringBuilder rest = new StringBuilder();
        for (int i = ROOT.getNumberOfElements() + 1; i < name.getNumberOfElements(); i++) {
            rest.append(rest.isEmpty() ? "" : ".").append(name.getElement(i, Form.ORIGINAL));
        }
        String key = rest.toString();
        if (key.isEmpty() && value.isEmpty()) {
            return null; // an empty section in YAML
        }
        return switch (group) {
            case "clientproperties" ->
                ClientKeys.problem(key, environment.resolvePlaceholders(value).strip());
            case "ssl" -> unknown(name, group, SSL);
            case "auth" ->
                key.equals("credentials") ? credentialsProblem(environment, value) : unknown(name, group, AUTH);
            case "acl" -> null;
            case "tls" -> "unknown key; did you mean ssl?";
            default -> {
                String meant = ClientKeys.nearest(group, GROUPS);
                yield meant == null ? null : "unknown key; did you mean " + meant.replace("clientp", "client-p") + "?";
            }
        };
    }

    private static @Nullable String unknown(ConfigurationPropertyName name, String group, Set<String> known) {
        return known.stream().anyMatch(key -> ROOT.append(group + "." + key).equals(name))
                ? null
                : "unknown key; expected one of "
                        + String.join(", ", known.stream().sorted().toList());
    }

    private static @Nullable String credentialsProblem(Environment environment, String value) {
        boolean isDigest =
                environment.getProperty(ROOT + ".auth.scheme", "digest").equals("digest");
        SecretText.Doubt doubt = isDigest ? SecretText.inPassword(value) : SecretText.inAny(value);
        return doubt == null
                ? null
                : "the password " + doubt.problem()
                        + ", which would make it another password. Correct it. If the text is meant as it"
                        + " is, or ACLs were created with it, pass it in an environment variable, which is used unchanged";
    }
}
