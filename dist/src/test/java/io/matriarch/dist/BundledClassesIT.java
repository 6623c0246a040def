package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Enumerates ZooKeeper's classes in Matriarch's jars: none starts ZooKeeper's server, and the replacements keep their API. */
class BundledClassesIT {
    private static final String PREFIX = "org/apache/zookeeper/";
    private static final String TARBALL_JAR = "target/matriarch.jar";
    private static final Set<String> ENTRY_METHODS = Set.of("main", "initializeAndRun", "runFromConfig");

    /** Main classes that start no server. Any other main class must be replaced or disabled. */
    private static final Set<String> TOOLS = Set.of(
            "ServerAdminClient",
            "Version",
            "ZooKeeperMain",
            "client/FourLetterWordMain",
            "server/PurgeTxnLog",
            "server/SnapshotComparer",
            "server/SnapshotFormatter",
            "server/SnapshotRecursiveSummary",
            "server/TraceFormatter",
            "server/auth/DigestAuthenticationProvider",
            "server/auth/KerberosName",
            "server/persistence/TxnLogToolkit",
            "server/util/LogChopper",
            "version/VersionInfoMain");

    @ParameterizedTest
    @ValueSource(strings = {TARBALL_JAR, "../cli/target/launcher/matriarch.jar"})
    void everyServerEntryPoint_isReplacedOrRefuses(String jar) throws Exception {
        List<String> servers = new ArrayList<>(List.of(
                "server/ZooKeeperServer",
                "server/quorum/QuorumPeer",
                "server/NIOServerCnxnFactory",
                "server/NettyServerCnxnFactory"));
        classes(Path.of(jar)).forEach((name, type) -> {
            boolean isEntryPoint = type.methods.stream().anyMatch(method -> ENTRY_METHODS.contains(method.name))
                    || type.interfaces.contains(PREFIX + "server/embedded/ZooKeeperServerEmbedded");
            if (isEntryPoint && !TOOLS.contains(name) && !(jar.equals(TARBALL_JAR) && isReplaced(name))) {
                servers.add(name);
            }
        });
        assertThat(servers).contains("server/controller/ControllerService");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {Path.of(jar).toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            for (String name : servers) {
                for (Constructor<?> constructor :
                        loader.loadClass((PREFIX + name).replace('/', '.')).getDeclaredConstructors()) {
                    Object[] zeros = Stream.of(constructor.getParameterTypes())
                            .map(type -> Array.get(Array.newInstance(type, 1), 0))
                            .toArray();
                    constructor.setAccessible(true);
                    assertThatThrownBy(() -> constructor.newInstance(zeros), "%s", constructor)
                            .cause()
                            .isInstanceOf(UnsupportedOperationException.class)
                            .hasMessageContaining("matriarch server");
                }
            }
        }
    }

    /** The JVM finds a main method by reflection, which loads the types in all public signatures. */
    @Test
    void everyTool_canBeLaunched() throws Exception {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {Path.of(TARBALL_JAR).toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            for (String name : TOOLS) {
                assertThat(loader.loadClass((PREFIX + name).replace('/', '.')).getMethods())
                        .anyMatch(method -> method.getName().equals("main"));
            }
        }
    }

    @Test
    void replacements_haveThePublicAndProtectedMembersOfTheOriginals() throws IOException {
        Map<String, ClassNode> packed = classes(Path.of(TARBALL_JAR));
        Map<String, ClassNode> originals;
        try (Stream<Path> libraries = Files.list(Path.of("target/libraries"))) {
            originals = classes(libraries
                    .filter(jar -> jar.getFileName().toString().matches("zookeeper-[0-9].*"))
                    .findFirst()
                    .orElseThrow());
        }
        assertThat(originals.keySet().stream().filter(BundledClassesIT::isReplaced))
                .contains("server/quorum/QuorumPeerMain")
                .allSatisfy(name -> assertThat(api(packed.get(name))).containsAll(api(originals.get(name))));
    }

    @Test
    void remainingClasses_findTheMethodsThatTheyCallInReplacements() throws IOException {
        Map<String, ClassNode> packed = classes(Path.of(TARBALL_JAR));
        List<String> replaced = packed.keySet().stream()
                .filter(BundledClassesIT::isReplaced)
                .map(name -> PREFIX + name)
                .toList();
        List<String> missing = new ArrayList<>();
        for (ClassNode caller : packed.values()) {
            for (MethodNode method : caller.methods) {
                for (AbstractInsnNode instruction : method.instructions) {
                    if (instruction instanceof MethodInsnNode call
                            && replaced.contains(call.owner)
                            && !replaced.contains(caller.name)
                            && packed.get(call.owner.substring(PREFIX.length())).methods.stream()
                                    .noneMatch(
                                            target -> target.name.equals(call.name) && target.desc.equals(call.desc))) {
                        missing.add(caller.name + " calls " + call.owner + "." + call.name);
                    }
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void commonsCli_doesNotHideTheVersionOfSolr() throws IOException {
        try (JarFile jar = new JarFile(TARBALL_JAR)) {
            assertThat(jar.getEntry("org/apache/commons/cli/Option.class")).isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org/apache/commons/lang3/",
                "org/apache/commons/text/",
                "io/prometheus/metrics/",
                "io/micrometer/prometheusmetrics/"
            })
    void libraryThatZooKeeperLacks_doesNotHideTheHostsCopy(String directory) throws IOException {
        try (JarFile jar = new JarFile(TARBALL_JAR)) {
            assertThat(jar.stream().map(entry -> entry.getName()))
                    .noneMatch(name -> name.startsWith(directory) && name.endsWith(".class"))
                    .anyMatch(name -> name.startsWith("io/matriarch/shaded/" + directory));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {TARBALL_JAR, "../cli/target/launcher/matriarch.jar"})
    void serviceFiles_areMerged_andNameOnlyBundledClasses(String file) throws IOException {
        Map<String, List<String>> providers = new TreeMap<>();
        try (JarFile jar = new JarFile(file)) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("META-INF/services/.+")) {
                    providers.put(
                            entry.getName().substring("META-INF/services/".length()),
                            new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8)
                                    .lines()
                                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                                    .toList());
                }
            }
            assertThat(providers.values().stream().flatMap(List::stream))
                    .allMatch(name -> jar.getEntry(name.strip().replace('.', '/') + ".class") != null);
            assertThat(jar.stream().map(JarEntry::getName)).noneMatch(name -> name.startsWith("org/bouncycastle/"));
        }
        assertThat(providers.get("org.slf4j.spi.SLF4JServiceProvider"))
                .singleElement()
                .asString()
                .startsWith("io.matriarch.");
        assertThat(providers.get("org.jline.terminal.spi.TerminalProvider"))
                .anyMatch(name -> name.contains(".ffm."))
                .anyMatch(name -> name.contains(".exec."));
    }

    private static boolean isReplaced(String name) {
        return Files.exists(Path.of("target/classes", PREFIX + name + ".class"));
    }

    private static List<String> api(ClassNode type) {
        List<String> api = new ArrayList<>(type.interfaces);
        addIfVisible(api, type.access, "class");
        type.fields.forEach(field -> addIfVisible(api, field.access, field.name + field.desc));
        type.methods.forEach(method -> addIfVisible(api, method.access, method.name + method.desc));
        return api;
    }

    private static void addIfVisible(List<String> api, int access, String member) {
        int visible = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
        if ((access & visible) != 0) {
            api.add(member.replace("io/matriarch/shaded/", "") + " "
                    + (access & (visible | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL)));
        }
    }

    private static Map<String, ClassNode> classes(Path file) throws IOException {
        Map<String, ClassNode> classes = new TreeMap<>();
        try (JarFile jar = new JarFile(file.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().startsWith(PREFIX) && entry.getName().endsWith(".class")) {
                    ClassNode type = new ClassNode();
                    new ClassReader(jar.getInputStream(entry)).accept(type, ClassReader.SKIP_DEBUG);
                    classes.put(type.name.substring(PREFIX.length()), type);
                }
            }
        }
        return classes;
    }
}
