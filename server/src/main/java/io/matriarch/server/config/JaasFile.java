package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.Security;
import java.security.URIParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Locates and loads the JAAS configuration. The JDK parses it. A regular file can be reloaded. Anything else, such as a configuration that
 * an embedding application installed, comes from the JVM and is read once.
 */
final class JaasFile {
    static final String OPTION = ClientSaslKeys.JAAS_FILE.name();

    /** Phrases of the JDK's messages, which have no line number, and their meaning. */
    private static final Map<String, String> CAUSES = Map.of(
            "end of file", "it ends too early, so check the final braces and semicolons",
            "Invalid control flag",
                    "a login module lacks its control flag, such as required, or has a semicolon among its options",
            "multiple entries", "a section is repeated",
            "expand", "a ${property} is not set");

    private final JaasCredentials credentials;
    private final Configuration sections;
    private final @Nullable Source source;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Source(Path file, byte[] content, UnaryOperator<String> properties) {}

    private JaasFile(Settings settings, Key<?> key, Configuration sections, @Nullable Source source) {
        this.sections = sections;
        this.source = source;
        this.credentials =
                new JaasCredentials(sections, text -> settings.add(key, text), text -> settings.warn(OPTION, text));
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
            Source source = new Source(file, FileLimit.SETTINGS.read(file), settings::systemProperty);
            return new JaasFile(settings, key, parse(source), source);
        } catch (IOException e) {
            problem = TextFiles.describeReadError(e);
        } catch (SecurityException | IllegalArgumentException | NoSuchAlgorithmException e) {
            problem = reasonOf(e);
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

    /** The JDK reads the file again. The content in {@code source} is only searched. */
    private static Configuration parse(Source source) throws IOException {
        String text = TextFiles.decodeLeniently(source.content());
        if (text.equals(new String(source.content(), StandardCharsets.UTF_8))) {
            return parse(source, source.file(), text);
        }
        // The JDK reads only files, and takes a byte order mark for a name. Only this user can read the copy.
        Path copy;
        try {
            copy = Files.createTempFile("jaas", ".conf");
        } catch (IOException e) {
            throw new IOException(
                    "its byte order mark requires a writable java.io.tmpdir; save it as UTF-8 without the mark", e);
        }
        try {
            return parse(source, Files.writeString(copy, text), text);
        } finally {
            Files.delete(copy);
        }
    }

    private static Configuration parse(Source source, Path file, String text) throws IOException {
        // The JDK expands ${name} from this JVM's properties, but a tool checks the file for another JVM.
        List<String> borrowed = new ArrayList<>();
        try {
            for (String name : find("\\$\\{([^{}]+)}", text)) {
                String value = source.properties().apply(name);
                if (value != null && System.getProperties().putIfAbsent(name, value) == null) {
                    borrowed.add(name);
                }
            }
            return Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        } catch (NoSuchAlgorithmException | IllegalArgumentException e) {
            throw new IOException(reasonOf(e));
        } finally {
            borrowed.forEach(System::clearProperty);
        }
    }

    /** The JDK's message quotes a token, which can be a password. Only its line number and its fixed phrases are safe to use. */
    private static String reasonOf(Exception failure) {
        String message = String.valueOf((failure.getCause() == null ? failure : failure.getCause()).getMessage());
        String cause = CAUSES.entrySet().stream()
                .filter(phrase -> message.contains(phrase.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("check its double quotes, semicolons and // comments");
        List<String> line = find("^Configuration Error:\\s+Line ([\\d,]+):", message);
        return (line.isEmpty() ? "the JVM cannot load it" : "syntax error in line " + line.get(0)) + "; " + cause;
    }

    private static List<String> find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    /** Returns the content at startup. It reports errors and warnings to the settings. */
    JaasCredentials credentials() {
        return credentials;
    }

    /** Returns the sorted names of the sections that have a login module; empty unless the configuration is a regular file. */
    List<String> sectionNames() {
        // The JDK cannot list the sections, so each word of the file is looked up.
        String text;
        try {
            text = source == null ? "" : TextFiles.decodeLeniently(source.content());
        } catch (IOException e) {
            throw new UncheckedIOException("the content was parsed before", e);
        }
        return find("([^\\s{};=\"'/]+)", text).stream()
                .distinct()
                .filter(credentials::has)
                .sorted()
                .toList();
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
                        parse(new Source(source.file(), content, source.properties())), errors::add, warnings::add);
                T result = reader.apply(changed);
                if (errors.isEmpty()) {
                    names.forEach(name -> changed.checkSameKerberos(name, credentials));
                }
                return new ReloadableJaas.Loaded<>(result, errors, warnings);
            } catch (IOException e) {
                return new ReloadableJaas.Loaded<>(null, List.of(TextFiles.describeReadError(e)), warnings);
            }
        });
    }
}
