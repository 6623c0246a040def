package io.matriarch.candidate.internal.will;

import java.io.File;
import java.lang.module.ResolvedModule;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.data.Stat;

/**
 * Builds the shell command that runs {@link WillExecutor} in a new JVM. That JVM loads its classes from the same files as this one: the
 * class path, the module path, a {@link URLClassLoader}, or a Spring Boot archive. Nothing is copied, and the command contains no secret.
 */
final class ExecutorCommand {
    /** Linux limits one argument to 128 KiB. */
    private static final int MAX_ARGUMENT_LENGTH = 120_000;

    private static final Pattern VARIABLE = Pattern.compile("KRB5\\w*|LANG|LC_ALL|LC_CTYPE");

    /** Every Spring Boot archive contains a launcher that can run any class. It was moved in Spring Boot 3.2. */
    private static final List<String> BOOT_LAUNCHERS = List.of(
            "org.springframework.boot.loader.launch.PropertiesLauncher",
            "org.springframework.boot.loader.PropertiesLauncher");

    /** The URL of a jar in a Spring Boot archive, for a library that the executor needs. */
    private static final Pattern NESTED_LIBRARY = Pattern.compile(
            "jar:.*!/?([^!]*/(matriarch-(candidate|keys)|zookeeper|slf4j-api|netty-(common|handler))[^!/,]*\\.jar)!/");

    private static final String WAR_LIBRARIES = "WEB-INF/lib/";

    private static final List<String> OPTIONS = List.of(
            "-Xmx64m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            // The application's logging configuration could overwrite its log files.
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
            "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory");

    private ExecutorCommand() {}

    /** Returns the command, or empty if a new JVM could not load the executor. */
    static Optional<String> get() {
        Path java = Path.of(System.getProperty("java.home", ""), "bin", "java");
        List<String> launch = launchArguments();
        if (launch.isEmpty()
                || launch.stream().anyMatch(argument -> argument.length() > MAX_ARGUMENT_LENGTH)
                || !Files.isExecutable(java)) {
            return Optional.empty();
        }
        StringBuilder command = new StringBuilder("(cd " + quoted(System.getProperty("user.dir", "/"))
                + "; unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; ");
        System.getenv().forEach((name, value) -> {
            if (VARIABLE.matcher(name).matches()) {
                command.append(name + "=" + quoted(value) + " ");
            }
        });
        command.append(quoted(java.toString()));
        Stream.concat(OPTIONS.stream(), launch.stream()).forEach(word -> command.append(" " + quoted(word)));
        return command.indexOf("\n") < 0 ? Optional.of(command + ")") : Optional.empty();
    }

    private static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the class path and the main class; nothing if the library comes from an unknown kind of class loader. */
    private static List<String> launchArguments() {
        List<String> systemPath = new ArrayList<>(modulePath());
        String classPath = System.getProperty("java.class.path", "");
        if (!classPath.isEmpty()) {
            systemPath.add(classPath);
        }
        List<String> files = new ArrayList<>();
        List<String> nested = new ArrayList<>();
        ClassLoader own = WillExecutor.class.getClassLoader();
        for (ClassLoader loader = own; loader != null; loader = loader.getParent()) {
            for (URL url : loader instanceof URLClassLoader known ? known.getURLs() : new URL[0]) {
                Matcher library = NESTED_LIBRARY.matcher(url.toString());
                if (library.matches()) {
                    nested.add(library.group(1));
                } else {
                    fileOf(url).ifPresent(files::add);
                }
            }
        }
        String main = WillExecutor.class.getName();
        if (!nested.isEmpty()) {
            // The launcher opens its jars in order until it finds a class, so those that the executor needs come first.
            if (nested.get(0).startsWith(WAR_LIBRARIES)) {
                nested.add(WAR_LIBRARIES); // the launcher adds only BOOT-INF by itself
            }
            nested.addAll(files);
            return BOOT_LAUNCHERS.stream()
                    .filter(name -> ClassLoader.getSystemResource(name.replace('.', '/') + ".class") != null)
                    .findFirst()
                    .map(launcher -> List.of(
                            "-Dloader.main=" + main,
                            "-Dloader.path=" + String.join(",", nested),
                            "-cp",
                            classPath,
                            launcher))
                    .orElse(List.of());
        }
        boolean isKnown = ClassLoader.getSystemClassLoader().equals(own)
                || WillExecutor.class.getModule().isNamed()
                || (own instanceof URLClassLoader && !files.isEmpty());
        files.addAll(systemPath);
        // ZooKeeper's two jars share a package, so a modular application may patch the jar with Stat into the other.
        Class<?> jute = Stat.class;
        if (jute.getModule().isNamed()) {
            Optional.ofNullable(jute.getProtectionDomain().getCodeSource())
                    .map(CodeSource::getLocation)
                    .flatMap(ExecutorCommand::fileOf)
                    .ifPresent(files::add);
        }
        return isKnown ? List.of("-cp", String.join(File.pathSeparator, files), main) : List.of();
    }

    /** Returns the files of the application's modules, which also work on a class path. */
    private static List<String> modulePath() {
        return Stream.concat(
                        Stream.ofNullable(WillExecutor.class.getModule().getLayer()), Stream.of(ModuleLayer.boot()))
                .distinct()
                .flatMap(layer -> layer.configuration().modules().stream())
                .map(ResolvedModule::reference)
                .flatMap(module -> module.location().stream())
                .filter(location -> "file".equals(location.getScheme()))
                .map(location -> Path.of(location).toString())
                .toList();
    }

    private static Optional<String> fileOf(URL url) {
        if (!url.getProtocol().equals("file")) {
            return Optional.empty();
        }
        try {
            return Optional.of(new URI(url.toString()).getSchemeSpecificPart());
        } catch (URISyntaxException e) {
            return Optional.of(url.getPath()); // the URL was not encoded
        }
    }
}
