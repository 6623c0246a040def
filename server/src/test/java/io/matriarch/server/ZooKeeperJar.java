package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The names that the newest ZooKeeper release in the version matrix exposes, read from the bytecode of its jar. Each query asserts a few
 * well-known names, so that a change in ZooKeeper's code cannot make it return too little unnoticed.
 */
public final class ZooKeeperJar {
    /** The end of each failure message. */
    public static final String PROCEDURE = " See docs/internals/zookeeper-releases.md.";

    private static final Path JAR = Path.of("target/newest-zookeeper/zookeeper.jar");
    private static final Path MATRIX = Path.of("../tooling/harness/zookeeper/matrix.properties");
    private static final String ROOT = "org/apache/zookeeper/";
    private static final String PREFIX = "zookeeper.";
    private static final Pattern DOTTED = Pattern.compile("[a-z][\\w-]*(\\.[\\w-]+)+\\.?");
    private static final Pattern WORD = Pattern.compile("[a-zA-Z][\\w.-]*");
    private static final String CHANGED = "names in the jar; if ZooKeeper's code has changed, adapt ZooKeeperJar";

    /** The constructors of these classes append their literals to these prefixes. */
    private static final Map<String, List<String>> TLS_PREFIXES = Map.of(
            "common/X509Util", List.of("ssl.", "ssl.quorum."),
            "common/ClientX509Util", List.of("ssl."),
            "common/QuorumX509Util", List.of("ssl.quorum."));

    private final Map<String, ClassNode> classes = new TreeMap<>();

    private ZooKeeperJar() {}

    /** Reads the jar that the build has copied, and fails unless it is the newest release in the matrix. */
    public static ZooKeeperJar newest() throws IOException {
        String newest = Pattern.compile("(?m)^invoker.*-Drelease=(\\S+)")
                .matcher(Files.readString(MATRIX))
                .results()
                .map(match -> match.group(1))
                .max(Comparator.comparing(Version::parse))
                .orElseThrow();
        ZooKeeperJar result = new ZooKeeperJar();
        try (JarFile jar = new JarFile(JAR.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().endsWith(".class")) {
                    try (InputStream in = jar.getInputStream(entry)) {
                        ClassNode type = new ClassNode();
                        new ClassReader(in).accept(type, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
                        result.classes.put(type.name, type);
                    }
                }
            }
        }
        Map<String, Integer> version = result.intConstants("version/Info");
        assertThat(version.get("MAJOR") + "." + version.get("MINOR") + "." + version.get("MICRO"))
                .as(
                        "the release of %s; set zookeeper.newest.version in pom.xml to the newest release in %s",
                        JAR, MATRIX)
                .isEqualTo(newest);
        return result;
    }

    /** Returns the keys of zoo.cfg and the system properties, without the prefix {@code zookeeper.}. A few are no settings at all. */
    public Set<String> keys() {
        Set<String> found = new TreeSet<>();
        for (ClassNode type : classes.values()) {
            type.fields.stream()
                    .map(field -> field.value instanceof String text ? text : "")
                    .filter(DOTTED.asMatchPredicate())
                    .forEach(found::add);
        }
        methods(type -> true).forEach(method -> {
            strings(method).stream().filter(DOTTED.asMatchPredicate()).forEach(found::add);
            found.addAll(arguments(method, ZooKeeperJar::readsProperty));
        });
        methodsOf("server/quorum/QuorumPeerConfig", "parseProperties")
                .forEach(method -> found.addAll(arguments(method, call -> call.name.matches("equals|startsWith"))));
        TLS_PREFIXES.forEach((type, prefixes) -> methodsOf(type, "<init>")
                .flatMap(method -> strings(method).stream())
                .forEach(suffix -> {
                    found.remove(suffix);
                    prefixes.forEach(prefix -> found.add(prefix + suffix));
                }));
        Set<String> keys = found.stream()
                .filter(name -> WORD.matcher(name).matches() && !name.startsWith("org."))
                .map(name -> name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(keys)
                .as(CHANGED)
                .contains(
                        "tickTime",
                        "skipACL",
                        "jute.maxbuffer",
                        "ssl.quorum.crl",
                        "ssl.authProvider",
                        "quorum.auth.enableSasl");
        return keys;
    }

    /** Returns the opcodes by name. */
    Map<String, Integer> opcodes() {
        Map<String, Integer> opcodes = intConstants("ZooDefs$OpCode");
        assertThat(opcodes).as(CHANGED).containsKeys("create", "whoAmI");
        return opcodes;
    }

    /** Returns the names and aliases of the admin commands. */
    Set<String> adminCommands() {
        Set<String> names = methods(this::isAdminCommand)
                .filter(method -> method.name.equals("<init>"))
                .flatMap(method -> strings(method).stream())
                .filter(text -> text.matches("[a-z_]+"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(names).as(CHANGED).contains("monitor", "mntr", "restore");
        return names;
    }

    Set<String> fourLetterWords() {
        Set<String> words = methodsOf("server/command/FourLetterCommands", "<clinit>")
                .flatMap(method -> strings(method).stream())
                .filter(text -> text.matches("[a-z]{4}"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(words).as(CHANGED).contains("ruok", "wchp");
        return words;
    }

    Set<String> metrics() {
        Predicate<MethodInsnNode> registers = call ->
                call.owner.equals(ROOT + "metrics/MetricsContext") && call.name.matches("(get|register)(?!Context).*");
        Set<String> names = methods(type -> true)
                .flatMap(method -> arguments(method, registers).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(names).as(CHANGED).contains("fsynctime", "znode_count", "synced_followers");
        return names;
    }

    private boolean isAdminCommand(ClassNode type) {
        ClassNode parent = classes.get(type.superName);
        return type.interfaces.contains(ROOT + "server/admin/Command") || (parent != null && isAdminCommand(parent));
    }

    private static boolean readsProperty(MethodInsnNode call) {
        return (call.owner + "." + call.name)
                .matches("java/lang/(System.getProperty|Integer.getInteger|Long.getLong|Boolean.getBoolean)");
    }

    private Map<String, Integer> intConstants(String type) {
        Map<String, Integer> constants = new TreeMap<>();
        classes.get(ROOT + type).fields.forEach(field -> {
            if (field.value instanceof Integer number) {
                constants.put(field.name, number);
            }
        });
        return constants;
    }

    private Stream<MethodNode> methods(Predicate<ClassNode> filter) {
        return classes.values().stream().filter(filter).flatMap(type -> type.methods.stream());
    }

    private Stream<MethodNode> methodsOf(String type, String name) {
        return methods(each -> each.name.equals(ROOT + type)).filter(method -> method.name.equals(name));
    }

    /** Returns the string literals of a method, including the parts of concatenations. */
    private static List<String> strings(MethodNode method) {
        List<String> strings = new ArrayList<>();
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LdcInsnNode constant && constant.cst instanceof String text) {
                strings.add(text);
            } else if (instruction instanceof InvokeDynamicInsnNode call
                    && call.name.equals("makeConcatWithConstants")) {
                // The character 1 stands for an operand.
                Stream.of(((String) call.bsmArgs[0]).split("\1"))
                        .filter(part -> !part.isEmpty())
                        .forEach(strings::add);
            }
        }
        return strings;
    }

    /** Returns the first literal argument of each matching call, which is the first string literal since the last call that took one. */
    private static List<String> arguments(MethodNode method, Predicate<MethodInsnNode> filter) {
        List<String> arguments = new ArrayList<>();
        String first = null;
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof LdcInsnNode constant && constant.cst instanceof String text) {
                first = first == null ? text : first;
            } else if (instruction instanceof MethodInsnNode call
                    && call.desc.matches(".*java/lang/(String|Object);.*\\).*")) {
                if (first != null && filter.test(call)) {
                    arguments.add(first);
                }
                first = call.name.equals("requireNonNull") ? first : null;
            } else if (instruction.getOpcode() == Opcodes.PUTFIELD || instruction.getOpcode() == Opcodes.PUTSTATIC) {
                first = null;
            }
        }
        return arguments;
    }
}
