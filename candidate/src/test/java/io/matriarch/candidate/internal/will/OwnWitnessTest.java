package io.matriarch.candidate.internal.will;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.server.NettyServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.auth.ProviderRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, one witness closes all sessions of a killed process, however it is packaged and however it logs in. */
@Timeout(120)
@Isolated("sets system properties and the JAAS configuration")
@EnabledOnOs(OS.LINUX)
@VerifyTier
class OwnWitnessTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String MAIN = MortalService.class.getName();
    private static final String SECRET = KeyStores.PASSWORD;
    private static final String LOADER = "spring-boot-loader";

    private final TestIdentity identity = TestIdentity.selfSigned("localhost", Extension.LOOPBACK);
    private final List<String> properties = new ArrayList<>();
    private final List<ServerCnxnFactory> servers = new ArrayList<>();
    private final List<ProcessHandle> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    private Process service;

    @BeforeEach
    void writeStores() throws Exception {
        Files.writeString(directory.resolve("keys.pem"), identity.pem());
        Files.writeString(directory.resolve("trust.pem"), identity.certificatePem());
        for (String type : List.of("p12", "jks")) {
            KeyStore store = KeyStore.getInstance(type.equals("jks") ? "JKS" : "PKCS12");
            store.load(null, null);
            store.setCertificateEntry("authority", identity.certificate());
            Certificate[] chain = {identity.certificate()};
            store.setKeyEntry("key", identity.keys().getPrivate(), SECRET.toCharArray(), chain);
            for (String name : List.of("keys.", "trust.")) {
                try (OutputStream out = Files.newOutputStream(directory.resolve(name + type))) {
                    store.store(out, SECRET.toCharArray());
                }
            }
        }
        set(ServerCnxnFactory.ZOOKEEPER_SERVER_CNXN_FACTORY, NettyServerCnxnFactory.class.getName());
        set("zookeeper.authProvider.x509", "org.apache.zookeeper.server.auth.X509AuthenticationProvider");
        set("zookeeper.ssl.keyStore.location", directory.resolve("keys.pem"));
        set("zookeeper.ssl.trustStore.location", directory.resolve("trust.pem"));
        ProviderRegistry.reset();
    }

    @AfterEach
    void stop() {
        for (ProcessHandle process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        servers.forEach(ServerCnxnFactory::shutdown);
        properties.forEach(System::clearProperty);
        Configuration.setConfiguration(null);
        ProviderRegistry.reset();
    }

    private void set(String key, Object value) {
        properties.add(key);
        System.setProperty(key, value.toString());
    }

    private String server(boolean isSecure) throws Exception {
        File data = Files.createTempDirectory(directory, "server").toFile();
        ZooKeeperServer server = new ZooKeeperServer(data, data, 500);
        server.setMaxSessionTimeout(MortalService.TIMEOUT_MILLIS);
        ServerCnxnFactory connections = ServerCnxnFactory.createFactory();
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1000, -1, isSecure);
        connections.startup(server);
        servers.add(connections);
        return "127.0.0.1:" + connections.getLocalPort();
    }

    private static String tls(String type) {
        String stores = " client.secure=true ssl.keyStore.location=keys.%s ssl.trustStore.location=trust.%s"
                .formatted(type, type);
        return type.equals("pem")
                ? stores
                : stores + " ssl.keyStore.password=" + SECRET + " ssl.trustStore.password=" + SECRET;
    }

    /** Starts the service in a process group of its own, as a service manager does. */
    private void start(String... arguments) {
        ChildProcess child = ProcessCommand.of("setsid", ProcessCommand.JAVA, "-XX:TieredStopAtLevel=1")
                .arguments(arguments)
                .in(directory)
                .separateErrors()
                .start();
        service = child.process();
        processes.add(service.toHandle());
    }

    private void startOnClassPath() {
        start("-cp", System.getProperty("java.class.path"), MAIN);
    }

    private void execute(String line) throws IOException {
        service.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
        service.getOutputStream().flush();
        assertThat(service.inputReader().readLine()).as(line).isEqualTo("done");
    }

    private int sessions() {
        return servers.stream()
                .mapToInt(server -> server.getZooKeeperServer()
                        .getZKDatabase()
                        .getDataTree()
                        .getEphemeralsCount())
                .sum();
    }

    private ProcessHandle onlyWitness() {
        List<ProcessHandle> children = service.children().toList();
        processes.addAll(children);
        assertThat(children).hasSize(1);
        return children.get(0);
    }

    private void killAndAwaitSessions(int count) {
        ProcessHandle witness = onlyWitness();
        assertThat(sessions()).isEqualTo(count);
        service.destroyForcibly();
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            witness.descendants()
                    .forEach(one ->
                            assertThat(one.info().commandLine().orElse("")).doesNotContain(SECRET));
            return sessions() == 0;
        });
        assertThat(witness.onExit()).succeedsWithin(TIMEOUT);
    }

    @Test
    void sessionsThatComeAndGo_shareOneWitness_whichClosesAllThatRemain() throws Exception {
        String plain = server(false);
        String secure = server(true);
        List<String> kinds = List.of(
                plain,
                plain,
                plain + " digest=app:" + SECRET,
                server(false),
                "127.0.0.1:" + FreePorts.next() + "," + plain,
                secure + tls("pem"),
                secure + tls("p12"),
                secure + tls("jks"));
        startOnClassPath();
        List<String> open = new ArrayList<>();
        Random random = new Random(1);
        for (int i = 0; i < 56; i++) {
            execute("open /" + i + " " + kinds.get(i % kinds.size()));
            open.add("/" + i);
            if (random.nextInt(4) == 0) {
                execute("close " + open.remove(random.nextInt(open.size())));
            }
        }
        killAndAwaitSessions(open.size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"digest", "sasl"})
    void serverThatRequiresALogin_closesTheSessions(String scheme) throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_app="%1$s"; };
                App { org.apache.zookeeper.server.auth.DigestLoginModule required username="app" password="%1$s"; };
                """.formatted(SECRET));
        Map.of(
                        "java.security.auth.login.config",
                        jaas,
                        "zookeeper.authProvider.1",
                        "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
                        "zookeeper.fips-mode",
                        false,
                        "zookeeper.enforce.auth.enabled",
                        true,
                        "zookeeper.enforce.auth.schemes",
                        scheme)
                .forEach(this::set);
        Configuration.setConfiguration(null);
        ProviderRegistry.reset();
        String login = scheme.equals("sasl")
                ? " fips-mode=false sasl.clientconfig=App"
                : " sasl.client=false digest=app:" + SECRET;
        start("-Djava.security.auth.login.config=jaas.conf", "-cp", System.getProperty("java.class.path"), MAIN);
        execute("open /plain " + server(false) + login);
        execute("open /secure " + server(true) + login + tls("pem"));
        killAndAwaitSessions(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"new group", "older than the session", "reset limit", "JVM", "JVM without prlimit"})
    void childProcessThatOutlivesTheService_keepsItsLockUntilItExits(String kind) throws Exception {
        startThrough(List.of("env", "PATH=" + searchPath(!kind.endsWith("without prlimit"))));
        String open = "open /lock " + server(false);
        String run = switch (kind) {
            case "new group", "older than the session" -> "run setsid sleep 600";
            case "reset limit" -> "run prlimit --locks=unlimited sleep 600";
            default -> "run " + ProcessCommand.JAVA + " -cp " + codeOf(Sleeper.class) + " " + Sleeper.class.getName();
        };
        boolean isOlder = kind.startsWith("older");
        execute(isOlder ? run : open);
        ProcessHandle first = newChild();
        execute(isOlder ? open : run);
        ProcessHandle second = newChild();
        assertLockIsHeldUntilExit(isOlder ? second : first, isOlder ? first : second);
    }

    @Test
    void childProcessWithAWitnessOfItsOwn_keepsTheLockUntilItExits() throws Exception {
        startOnClassPath();
        execute("open /lock " + server(false));
        ProcessHandle witness = newChild();
        Files.writeString(directory.resolve("input"), "open /inner " + server(false) + "\n");
        // The script exits, so the child is an orphan even before the service dies.
        Files.writeString(directory.resolve("child.sh"), """
                mkfifo pipe
                setsid "$@" <> pipe > output 2> /dev/null &
                echo $! > pid
                cat input > pipe
                """);
        execute("run sh child.sh " + ProcessCommand.JAVA + " -cp " + System.getProperty("java.class.path") + " "
                + MAIN);
        ProcessHandle child = processInPidFile();
        await().atMost(TIMEOUT).until(() -> contentOf("output").contains("done"));
        assertLockIsHeldUntilExit(witness, child);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void backgroundProcessOfTheStartScript_doesNotDelayTheWill(boolean hasPrlimit) throws Exception {
        // The script drops the mark that it inherits if this JVM has had a witness too.
        String script = """
                echo 0x33 > /proc/$$/coredump_filter
                ( (until [ -e go ]; do sleep 0.1; done; sleep 600 & echo $! > pid) & )
                exec env "$@"
                """;
        startThrough(List.of("setsid", "sh", "-c", script, "sh", "PATH=" + searchPath(hasPrlimit)));
        try {
            execute("open /lock " + server(false));
        } finally {
            Files.createFile(directory.resolve("go"));
        }
        ProcessHandle other = processInPidFile();
        ProcessHandle witness = newChild();
        killAndAwaitDecision(witness);
        await().until(() -> sessions() == 0);
        assertThat(other.isAlive()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 600", "(until [ -e go ]; do sleep 0.1; done; sleep 600; :)"})
    void childThatTheJvmInheritsFromItsStartScript_doesNotDelayTheWill(String helper) throws Exception {
        String script = "echo 0x33 > /proc/$$/coredump_filter; " + helper + " & echo $! > pid; exec \"$@\"";
        startThrough(List.of("setsid", "sh", "-c", script, "sh"));
        ProcessHandle other = processInPidFile();
        execute("run true");
        Files.createFile(directory.resolve("go"));
        await().until(() -> Stream.concat(Stream.of(other), other.children())
                .filter(one -> one.info().commandLine().orElse("").endsWith("sleep 600"))
                .anyMatch(processes::add));
        await().until(() -> service.children().count() == 1);
        execute("open /lock " + server(false));
        killAndAwaitDecision(newChild());
        await().until(() -> sessions() == 0);
        assertThat(other.isAlive()).isTrue();
    }

    @Test
    void markOfElect_isKept_andIdentifiesChildrenOutsideTheGroup() throws Exception {
        String mark = "712345678901234567";
        startThrough(List.of("prlimit", "--locks=" + mark + ":"));
        execute("run sleep 600");
        ProcessHandle older = newChild();
        execute("open /lock " + server(false));
        ProcessHandle witness = newChild();
        execute("run setsid env -i sleep 600");
        ProcessHandle younger = newChild();
        for (ProcessHandle process : List.of(service.toHandle(), older, younger)) {
            assertThat(Path.of("/proc/" + process.pid() + "/limits")).content().contains(mark);
        }
        older.destroyForcibly();
        assertLockIsHeldUntilExit(witness, younger);
    }

    private void startThrough(List<String> launcher) {
        service = ProcessCommand.of(launcher)
                .arguments(ProcessCommand.JAVA, "-XX:TieredStopAtLevel=1")
                .arguments("-cp", System.getProperty("java.class.path"), MAIN)
                .in(directory)
                .separateErrors()
                .start()
                .process();
        processes.add(service.toHandle());
    }

    private String searchPath(boolean hasPrlimit) throws IOException {
        if (hasPrlimit) {
            return System.getenv("PATH");
        }
        Path programs = Files.createDirectory(directory.resolve("bin"));
        Files.createSymbolicLink(programs.resolve("sleep"), Path.of("/bin/sleep"));
        return programs.toString();
    }

    private String contentOf(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private ProcessHandle processInPidFile() throws IOException {
        await().until(() -> contentOf("pid").endsWith("\n"));
        ProcessHandle process =
                ProcessHandle.of(Long.parseLong(contentOf("pid").strip())).orElseThrow();
        processes.add(process);
        return process;
    }

    private ProcessHandle newChild() {
        ProcessHandle child = service.children()
                .filter(one -> !processes.contains(one))
                .findFirst()
                .orElseThrow();
        processes.add(child);
        return child;
    }

    /** Returns when the witness has exited, or has found a descendant in a search between two pauses after the death. */
    private void killAndAwaitDecision(ProcessHandle witness) throws InterruptedException {
        service.destroyForcibly().waitFor();
        Set<ProcessHandle> pauses = new HashSet<>();
        await().until(() -> {
            witness.children()
                    .filter(one -> one.info().commandLine().orElse("").endsWith("sleep 0.1"))
                    .forEach(pauses::add);
            return !witness.isAlive() || pauses.size() > 1;
        });
    }

    private void assertLockIsHeldUntilExit(ProcessHandle witness, ProcessHandle child) throws InterruptedException {
        int held = sessions();
        killAndAwaitDecision(witness);
        assertThat(sessions()).isPositive().isEqualTo(held);
        child.destroyForcibly();
        await().until(() -> sessions() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"boot jar", "boot war", "module path", "class loader"})
    void packagedService_hasAWillWithTls(String packaging) throws Exception {
        List<Path> jars = jars();
        switch (packaging) {
            case "boot jar" -> start("-jar", bootArchive(jars, "BOOT-INF", "JarLauncher"));
            case "boot war" -> start("-jar", bootArchive(jars, "WEB-INF", "WarLauncher"));
            case "module path" -> startAsModule(jars);
            default ->
                start(
                        "-cp",
                        codeOf(Container.class).toString(),
                        Container.class.getName(),
                        pathOf(jars.stream()),
                        MAIN);
        }
        execute("open /lock " + server(true) + tls("p12"));
        killAndAwaitSessions(1);
    }

    /** ZooKeeper's two jars share a package, so they cannot be two modules. */
    private void startAsModule(List<Path> jars) {
        String jute = pathOf(classPath("zookeeper-jute"));
        String modules = pathOf(jars.stream().filter(jar -> !jar.toString().equals(jute)));
        start(
                "--module-path=" + modules,
                "--patch-module=zookeeper=" + jute,
                "--add-modules=ALL-MODULE-PATH",
                "--module=matriarch.candidate/" + MAIN);
    }

    private static String pathOf(Stream<Path> files) {
        return files.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Path codeOf(Class<?> type) throws Exception {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }

    private static Stream<Path> classPath(String names) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(file -> file.getFileName().toString().matches("(" + names + ").*\\.jar"));
    }

    /** Returns a jar with the library and the service, and the jars of the library's dependencies. */
    private List<Path> jars() throws Exception {
        Stream<Path> own = Stream.of(
                jar("matriarch-candidate.jar", WillExecutor.class, MortalService.class),
                jar("matriarch-keys.jar", KeyStoreLoader.class));
        return Stream.concat(own, classPath("zookeeper|slf4j-api|commons-io|netty-(?!transport-native-epoll)"))
                .toList();
    }

    /** Returns a jar with the module of {@code member}, which the build provides as a directory or as a jar, and further classes. */
    private Path jar(String name, Class<?> member, Class<?>... further) throws Exception {
        Path module = codeOf(member);
        Path jar = directory.resolve(name);
        try (FileSystem archive = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            Path root = archive == null ? module : archive.getPath("/");
            try (Stream<Path> files = Files.walk(root)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    store(out, root.relativize(file).toString(), Files.readAllBytes(file));
                }
            }
            for (Class<?> type : further) {
                String file = type.getName().replace('.', '/') + ".class";
                store(out, file, Files.readAllBytes(codeOf(type).resolve(file)));
            }
        }
        return jar;
    }

    private String bootArchive(List<Path> jars, String root, String launcher) throws IOException {
        Path archive = directory.resolve("service.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(archive));
                ZipFile loader =
                        new ZipFile(classPath(LOADER).findFirst().orElseThrow().toFile())) {
            String manifest =
                    "Main-Class: org.springframework.boot.loader.launch." + launcher + "\nStart-Class: " + MAIN + "\n";
            store(out, "META-INF/MANIFEST.MF", manifest.getBytes(StandardCharsets.UTF_8));
            for (var entry : loader.stream().toList()) {
                if (entry.getName().matches("org/.*|META-INF/services/.+")) {
                    store(out, entry.getName(), loader.getInputStream(entry).readAllBytes());
                }
            }
            store(out, root + "/lib/", new byte[0]);
            for (Path jar : jars) {
                store(out, root + "/lib/" + jar.getFileName(), Files.readAllBytes(jar));
            }
        }
        return archive.toString();
    }

    /** Adds an entry without compression, as a nested jar needs. */
    private static void store(JarOutputStream out, String name, byte[] content) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        JarEntry entry = new JarEntry(name);
        entry.setMethod(JarEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        out.putNextEntry(entry);
        out.write(content);
    }

    /** A JVM that runs until it is killed. */
    static final class Sleeper {
        private Sleeper() {}

        public static void main(String[] args) throws InterruptedException {
            Thread.currentThread().join();
        }
    }

    /** Runs a main class in a class loader of its own, as a servlet container does. The arguments are the class path and the class. */
    static final class Container {
        private Container() {}

        public static void main(String[] args) throws Exception {
            List<URL> urls = new ArrayList<>();
            for (String file : args[0].split(File.pathSeparator, -1)) {
                urls.add(Path.of(file).toUri().toURL());
            }
            new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())
                    .loadClass(args[1])
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) args);
        }
    }
}
