package io.matriarch.lambdas;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Replaces lambdas with generated classes. The lambdas of {@code Peer} become {@code Peer$Lambda1}, {@code Peer$Lambda2} and so on. */
final class LambdaClasses {
    private final SortedMap<String, ClassNode> given = new TreeMap<>();
    private final SortedMap<String, ClassNode> changed = new TreeMap<>();
    private final SortedMap<String, byte[]> written = new TreeMap<>();

    private LambdaClasses() {}

    /**
     * Returns the new and modified class files by internal name. The output is deterministic.
     *
     * @param classFiles the input classes, including the top-level class of every nested class
     * @throws IllegalArgumentException if a top-level class is missing, or a class has the same name as a generated class
     */
    static SortedMap<String, byte[]> of(Iterable<byte[]> classFiles) {
        LambdaClasses classes = new LambdaClasses();
        for (byte[] classFile : classFiles) {
            ClassNode node = new ClassNode();
            new ClassReader(classFile).accept(node, 0);
            classes.given.put(node.name, node);
        }
        classes.given.values().forEach(classes::replaceLambdas);
        for (Map.Entry<String, ClassNode> entry : classes.changed.entrySet()) {
            // Stack map frames and the maximum stack depth do not change.
            ClassWriter out = new ClassWriter(0);
            entry.getValue().accept(out);
            classes.written.put(entry.getKey(), out.toByteArray());
        }
        return classes.written;
    }

    private void replaceLambdas(ClassNode caller) {
        if ((caller.version & 0xffff) < Opcodes.V11) {
            return; // nests require Java 11
        }
        int count = 0;
        for (MethodNode method : caller.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                Optional<Lambda> lambda = instruction instanceof InvokeDynamicInsnNode site
                        ? Lambda.at(site, caller.name + "$Lambda" + (count + 1))
                        : Optional.empty();
                if (lambda.isPresent()) {
                    count++;
                    method.instructions.set(instruction, lambda.get().replacementInstruction());
                    add(lambda.get(), caller);
                }
            }
        }
    }

    private void add(Lambda lambda, ClassNode caller) {
        String name = lambda.self().getInternalName();
        if (given.containsKey(name)) {
            throw new IllegalArgumentException(
                    "the class " + name + " has the same name as a generated lambda class; rename it");
        }
        ClassNode host = caller.nestHostClass == null ? caller : given.get(caller.nestHostClass);
        if (host == null) {
            throw new IllegalArgumentException(
                    caller.name + " is nested in " + caller.nestHostClass + ", which is missing");
        }
        host.visitNestMember(name);
        changed.put(host.name, host);
        changed.put(caller.name, caller);
        written.put(name, lambda.classFile(caller.version, host.name));
    }
}
