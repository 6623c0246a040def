package io.matriarch.compat.clients;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Resolves each reference from the library's class files to ZooKeeper, including those on paths that no test takes. */
final class Linkage {
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final Set<Integer> MEMBERS = Set.of(9, 10, 11);

    private final Set<Reference> references = new HashSet<>();

    /** A class, if {@code member} is empty, or one of its members. */
    private record Reference(String file, String owner, String member, String descriptor) {}

    /** An entry of a constant pool (JVMS 4.4). */
    private record Constant(int tag, int first, int second, String text) {}

    Linkage(Path library) throws IOException {
        try (FileSystem jar = Files.isDirectory(library) ? null : FileSystems.newFileSystem(library);
                Stream<Path> files = Files.walk(jar == null ? library : jar.getPath("/"))) {
            for (Path file :
                    files.filter(one -> one.toString().endsWith(".class")).toList()) {
                collect(file.getFileName().toString().replace(".class", ""), constants(Files.readAllBytes(file)));
            }
        }
        references.removeIf(one -> !one.owner.startsWith("org/apache/") && !one.owner.endsWith("/LeaseAwareClient"));
    }

    private static List<Constant> constants(byte[] classFile) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
        in.skipNBytes(8);
        int count = in.readUnsignedShort();
        Constant ignored = new Constant(0, 0, 0, "");
        List<Constant> pool = new ArrayList<>(List.of(ignored));
        while (pool.size() < count) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case UTF8 -> pool.add(new Constant(tag, 0, 0, in.readUTF()));
                case CLASS, 8, 16, 19, 20 -> pool.add(new Constant(tag, in.readUnsignedShort(), 0, ""));
                case 15 -> pool.add(new Constant(tag, in.readUnsignedByte(), in.readUnsignedShort(), ""));
                case 5, 6 -> { // a long or a double takes two entries
                    in.skipNBytes(8);
                    pool.addAll(List.of(ignored, ignored));
                }
                default -> pool.add(new Constant(tag, in.readUnsignedShort(), in.readUnsignedShort(), ""));
            }
        }
        return pool;
    }

    private void collect(String file, List<Constant> pool) {
        for (Constant constant : pool) {
            if (constant.tag == CLASS) {
                references.add(new Reference(file, pool.get(constant.first).text, "", ""));
            } else if (MEMBERS.contains(constant.tag)) {
                String owner = pool.get(pool.get(constant.first).first).text;
                Constant member = pool.get(constant.second);
                references.add(new Reference(file, owner, pool.get(member.first).text, pool.get(member.second).text));
            }
        }
    }

    /** Returns the references that resolve differently with {@code loader} than with the client of the build. */
    List<String> broken(ClassLoader loader) {
        return references.stream()
                .filter(one -> !resolve(one, loader).equals(resolve(one, Linkage.class.getClassLoader())))
                .map(one -> (one.file + " " + one.owner.replaceAll(".*/", "") + " " + one.member).strip())
                .toList();
    }

    /** Returns the modifiers that decide about linkage. Empty if there is no such class or public member. */
    private static List<Integer> resolve(Reference reference, ClassLoader loader) {
        try {
            Class<?> owner = Class.forName(reference.owner.replace('/', '.'), false, loader);
            if (reference.member.isEmpty()) {
                return List.of(owner.getModifiers() & (Modifier.PUBLIC | Modifier.INTERFACE));
            }
            if (!reference.descriptor.startsWith("(")) {
                Field field = owner.getField(reference.member);
                boolean isSame = field.getType().descriptorString().equals(reference.descriptor);
                return isSame ? List.of(field.getModifiers() & Modifier.STATIC) : List.of();
            }
            MethodType type = MethodType.fromMethodDescriptorString(reference.descriptor, loader);
            if (reference.member.equals("<init>")) {
                return List.of(owner.getConstructor(type.parameterArray()).getModifiers());
            }
            Method method = owner.getMethod(reference.member, type.parameterArray());
            return method.getReturnType() == type.returnType()
                    ? List.of(method.getModifiers() & Modifier.STATIC)
                    : List.of();
        } catch (ReflectiveOperationException | TypeNotPresentException e) {
            return List.of();
        }
    }
}
