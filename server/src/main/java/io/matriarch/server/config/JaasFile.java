package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.security.URIParameter;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Locates and loads the JAAS configuration. A regular file is parsed here and can be reloaded. Anything else, such as a configuration that
 * an embedding application installed, comes from the JVM and is read once.
 */
final class JaasFile {
    static final String OPTION = ClientSaslKeys.JAAS_FILE.name();

    private final JaasCredentials credentials;
    private final Configuration sections;
    private final @Nullable Source source;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Source(Path file, byte[] content, UnaryOperator<String> properties) {}

    private JaasFile(Settings settings, Key<?> key, Configuration sections, @Nullable Source source) {
        this.sections = sections;
        this.source = source;
        this.credentials =
                new JaasCredentials(sections, text -> settings.add(key, text), text -> warnOnce(settings, text));
    }

    /**
     * Loads the configuration, or returns null if it is unreadable. That is an error unless the configuration is optional and no file is
     * set.
     *
     * @param key the setting against which errors are reported
     */
    static @Nullable JaasFile load(Settings settings, Key<?> key, boolean isRequired) {
        String option = settings.systemProperty(OPTION);
        String problem;
        try {
            Path file = option == null ? null : localFile(option);
            if (file == null) {
                return new JaasFile(settings, key, jvmConfiguration(option), null);
            }
            UnaryOperator<String> properties = name -> {
                String value = settings.systemProperty(name);
                return value != null ? value : System.getProperty(name);
            };
            Source source = new Source(file, FileLimit.SETTINGS.read(file), properties);
            return new JaasFile(
                    settings, key, parse(source.content(), properties, text -> warnOnce(settings, text)), source);
        } catch (IOException e) {
            problem = TextFiles.describeReadError(e);
        } catch (ParseException e) {
            problem = e.getMessage();
        } catch (SecurityException | IllegalArgumentException | NoSuchAlgorithmException e) {
            // The JVM quotes a token in its parse errors, which could be a password.
            problem = String.valueOf((e.getCause() == null ? e : e.getCause()).getMessage())
                    .replaceFirst("(?s), found \\[.*", "");
        }
        if (isRequired || option != null) {
            settings.add(key, "the JAAS file " + (option == null ? "" : option + " ") + "cannot be read: " + problem);
        }
        return null;
    }

    /** Returns the file that the option names, or null if the JVM has to load the configuration. */
    private static @Nullable Path localFile(String option) throws IOException {
        // Compat: the JVM accepts a URL, ${property} references, and a leading = that excludes the files listed in
        // java.security.
        String name = option.startsWith("=") ? option.substring(1) : option;
        boolean isOwn = option.equals(System.getProperty(OPTION));
        if (isOwn && (name.contains("${") || name.matches("(?!file:)\\w{2,}:.*"))) {
            return null;
        }
        Path file = Path.of(name.startsWith("file:") ? pathOf(name) : name).toAbsolutePath();
        // The JVM reads the file without a limit when it looks for other sources.
        FileLimit.SETTINGS.check(file.toString());
        boolean isPipe = Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
        return isPipe || (isOwn && hasOtherSources()) ? null : file;
    }

    private static String pathOf(String url) {
        URI uri = URI.create(url.replace(" ", "%20"));
        return uri.isOpaque()
                ? uri.getSchemeSpecificPart()
                : Path.of(URI.create("file:" + uri.getRawPath())).toString();
    }

    private static boolean hasOtherSources() {
        try {
            return Security.getProperty("login.config.url.1") != null
                    || !Configuration.getConfiguration()
                            .getClass()
                            .getName()
                            .equals("sun.security.provider.ConfigFile");
        } catch (SecurityException unreadableForTheJvm) {
            return false;
        }
    }

    private static Configuration jvmConfiguration(@Nullable String option) throws NoSuchAlgorithmException {
        return option == null || option.equals(System.getProperty(OPTION))
                ? Configuration.getConfiguration()
                : Configuration.getInstance(
                        "JavaLoginConfig", new URIParameter(Path.of(option).toUri()));
    }

    private static JaasSections parse(byte[] content, UnaryOperator<String> properties, Consumer<String> warnings)
            throws ParseException {
        JaasParser parser = new JaasParser(properties);
        JaasSections sections = parser.parse(content);
        parser.warnings().forEach(text -> warnings.accept("check the JAAS file: " + text));
        return sections;
    }

    /** Client and quorum authentication load the file separately, and find the same doubtful parts. */
    private static void warnOnce(Settings settings, String text) {
        if (settings.warnings().stream().noneMatch(warning -> warning.endsWith(text))) {
            settings.warn(OPTION, text);
        }
    }

    /** Returns the content at startup. It reports errors and warnings to the settings. */
    JaasCredentials credentials() {
        return credentials;
    }

    /** Returns the names of all sections in order, or an empty list if the JVM loaded the configuration. */
    List<String> sectionNames() {
        return sections instanceof JaasSections parsed
                ? parsed.names().stream().sorted().toList()
                : List.of();
    }

    /** Returns whether the configuration was parsed from a regular file. */
    boolean isRegularFile() {
        return source != null;
    }

    /**
     * Returns a holder that applies {@code reader} to each new content of the file, or null if the configuration cannot be reloaded.
     *
     * @param names the sections that {@code reader} uses
     */
    <T> @Nullable ReloadableJaas<T> reloadable(
            List<String> names, T initial, Function<JaasCredentials, @Nullable T> reader) {
        if (source == null) {
            return null;
        }
        String described = (names.size() == 1 ? "section " : "sections ") + String.join(" and ", names);
        return new ReloadableJaas<>(source.file(), described, source.content(), sections, initial, content -> {
            List<String> errors = new ArrayList<>();
            List<String> warnings = new ArrayList<>();
            try {
                JaasCredentials changed = new JaasCredentials(
                        parse(content, source.properties(), warnings::add), errors::add, warnings::add);
                T result = reader.apply(changed);
                if (errors.isEmpty()) {
                    names.forEach(name -> changed.checkSameKerberos(name, credentials));
                }
                return new ReloadableJaas.Loaded<>(result, errors, warnings);
            } catch (ParseException e) {
                return new ReloadableJaas.Loaded<>(null, List.of(String.valueOf(e.getMessage())), warnings);
            }
        });
    }
}
