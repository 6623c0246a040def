package io.matriarch.bundle;

import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/**
 * Removes the methods of ZooKeeper's authentication providers that take a servlet request. Only ZooKeeper's admin server calls them. The
 * Servlet API is not in the jar, so they would break reflection on these classes, including the JVM's search for a main method. A bundled
 * copy of the API would hide that of an application which uses the jar in place of ZooKeeper's.
 */
final class ServletMethods {
    private ServletMethods() {}

    /** Rewrites the providers among the entries of a jar. */
    static void remove(Map<String, byte[]> entries) {
        entries.replaceAll(
                (name, bytes) -> name.startsWith("org/apache/zookeeper/server/auth/") && name.endsWith("Provider.class")
                        ? rewrite(bytes)
                        : bytes);
    }

    private static byte[] rewrite(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        type.methods.removeIf(method -> method.desc.contains("Ljavax/servlet/"));
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }
}
