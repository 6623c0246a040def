package io.matriarch.spring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.logging.LogFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Finds calls through {@code this} in a class's bytecode. Such calls bypass the bean's proxy.
 *
 * <p>A call counts only if its method has no other source of a reference to the class, such as a field or a parameter. The analysis
 * therefore misses some calls through {@code this}, but does not report a call through an injected proxy.
 */
final class SelfInvocations {
    private final Set<String> hierarchy = new HashSet<>();

    /** For each method, the methods that it calls through {@code this}. A method is its name followed by its descriptor. */
    private final Map<String, Set<String>> callees = new HashMap<>();

    SelfInvocations(Class<?> type) {
        for (Class<?> one = type; one != null && one != Object.class; one = one.getSuperclass()) {
            hierarchy.add(Type.getInternalName(one));
        }
        for (Class<?> one = type; one != null && one != Object.class; one = one.getSuperclass()) {
            read(one);
        }
    }

    /** Returns one of the targets that {@code caller} reaches through {@code this}, directly or through other methods. */
    Optional<Method> reachedFrom(Method caller, Collection<Method> targets) {
        Set<String> reached = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(keyOf(caller)));
        while (!pending.isEmpty()) {
            for (String callee : callees.getOrDefault(pending.remove(), Set.of())) {
                if (reached.add(callee)) {
                    pending.add(callee);
                }
            }
        }
        return targets.stream()
                .filter(target -> reached.contains(keyOf(target)))
                .findFirst();
    }

    private static String keyOf(Method method) {
        return method.getName() + Type.getMethodDescriptor(method);
    }

    private void read(Class<?> type) {
        try (InputStream bytecode = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            if (bytecode != null) {
                new ClassReader(bytecode).accept(new Methods(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
        } catch (IOException | IllegalArgumentException e) {
            LogFactory.getLog(SelfInvocations.class).debug("Cannot check " + type + " for calls through 'this'", e);
        }
    }

    private final class Methods extends ClassVisitor {
        Methods() {
            super(SpringAsmInfo.ASM_VERSION);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return new Instructions(name + descriptor);
        }
    }

    private final class Instructions extends MethodVisitor {
        private final String key;
        private final Set<String> called = new HashSet<>();
        private boolean hasOtherReference;

        Instructions(String key) {
            super(SpringAsmInfo.ASM_VERSION);
            this.key = key;
            noteTypesIn(key);
        }

        private void noteTypesIn(String descriptor) {
            hasOtherReference |= hierarchy.stream().anyMatch(name -> descriptor.contains("L" + name + ";"));
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            noteTypesIn(descriptor);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            noteTypesIn("L" + type + ";");
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            noteTypesIn(Type.getReturnType(descriptor).getDescriptor());
            if (opcode != Opcodes.INVOKESTATIC && hierarchy.contains(owner)) {
                called.add(name + descriptor);
            }
        }

        /** Lambdas and method references. */
        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Type signature && signature.getSort() == Type.METHOD) {
                    noteTypesIn(signature.getDescriptor());
                } else if (argument instanceof Handle target && hierarchy.contains(target.getOwner())) {
                    called.add(target.getName() + target.getDesc());
                }
            }
        }

        /** Subclasses are read first, so an override replaces the inherited method. */
        @Override
        public void visitEnd() {
            callees.putIfAbsent(key, hasOtherReference ? Set.of() : called);
        }
    }
}
