package io.matriarch.bundle;

import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * Converts picocli's Java 5 class files to the format of Java 8. Java 25 leaves the old format out of an AOT cache, so every command would
 * parse and verify 180 classes. {@code -Xlog:class+load} shows whether a newer Java or picocli still needs this.
 */
final class PicocliUpgrade {
    private PicocliUpgrade() {}

    /** Rewrites picocli among the entries of a jar. */
    static void apply(Map<String, byte[]> entries) {
        // Stack map frames need the class hierarchy.
        ClassLoader types = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                byte[] classFile = entries.get(name.replace('.', '/') + ".class");
                if (classFile == null) {
                    throw new ClassNotFoundException(name);
                }
                return defineClass(name, classFile, 0, classFile.length);
            }
        };
        entries.replaceAll((name, bytes) ->
                name.startsWith("picocli/") && name.endsWith(".class") ? upgrade(bytes, types) : bytes);
    }

    private static byte[] upgrade(byte[] classFile, ClassLoader types) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        if (type.version != Opcodes.V1_5) {
            return classFile;
        }
        type.version = Opcodes.V1_8;
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
            @Override
            protected ClassLoader getClassLoader() {
                return types;
            }
        };
        type.accept(writer);
        return writer.toByteArray();
    }
}
