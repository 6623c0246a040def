package io.matriarch.lambdas;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SUPER;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.GETSTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.H_INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.H_INVOKEVIRTUAL;
import static org.objectweb.asm.Opcodes.H_NEWINVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A call site that creates a lambda or method reference, and the class generated for it. The component names follow {@link
 * java.lang.invoke.LambdaMetafactory#metafactory}.
 *
 * @param self the class to generate
 * @param factoryType a method type from the captured values to the functional interface
 * @param interfaceMethod the erased abstract method of the interface
 * @param dynamicMethodType the method's types at this call site; arguments are cast to them
 * @param implementation the method to call, with the captured values followed by the arguments
 */
record Lambda(Type self, Type factoryType, Method interfaceMethod, Type dynamicMethodType, Handle implementation) {
    private static final String INSTANCE = "INSTANCE";
    private static final String FACTORY = "of";
    private static final String CONSTRUCTOR = "<init>";

    /**
     * Returns the lambda at {@code site}. Returns empty for sites that are left to the JVM: other uses of invokedynamic, serializable
     * lambdas, lambdas with marker interfaces, and calls to super.
     */
    static Optional<Lambda> at(InvokeDynamicInsnNode site, String className) {
        if (!site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                || !site.bsm.getName().equals("metafactory")
                || ((Handle) site.bsmArgs[1]).getTag() == H_INVOKESPECIAL) {
            return Optional.empty();
        }
        return Optional.of(new Lambda(
                Type.getObjectType(className),
                Type.getMethodType(site.desc),
                new Method(site.name, ((Type) site.bsmArgs[0]).getDescriptor()),
                (Type) site.bsmArgs[2],
                (Handle) site.bsmArgs[1]));
    }

    /** Returns the instruction that replaces the invokedynamic, with the same stack effect. A non-capturing lambda is a singleton. */
    AbstractInsnNode replacementInstruction() {
        return captured().length == 0
                ? new FieldInsnNode(
                        GETSTATIC,
                        self.getInternalName(),
                        INSTANCE,
                        functionalInterface().getDescriptor())
                : new MethodInsnNode(INVOKESTATIC, self.getInternalName(), FACTORY, factoryType.getDescriptor());
    }

    /** Generates the class file. The class joins the nest of {@code nestHost}, so that it can call private methods there. */
    byte[] classFile(int version, String nestHost) {
        ClassWriter out = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        String[] interfaces = {functionalInterface().getInternalName()};
        int access = ACC_FINAL | ACC_SUPER | ACC_SYNTHETIC;
        out.visit(version, access, self.getInternalName(), null, Conversions.OBJECT.getInternalName(), interfaces);
        out.visitNestHost(nestHost);
        writeConstructor(out);
        writeFactory(out);
        writeCall(out);
        out.visitEnd();
        return out.toByteArray();
    }

    private void writeConstructor(ClassWriter out) {
        Type[] captured = captured();
        GeneratorAdapter code = new GeneratorAdapter(ACC_PRIVATE, constructor(), null, null, out);
        code.loadThis();
        code.invokeConstructor(Conversions.OBJECT, new Method(CONSTRUCTOR, "()V"));
        for (int i = 0; i < captured.length; i++) {
            out.visitField(ACC_PRIVATE | ACC_FINAL, field(i), captured[i].getDescriptor(), null, null);
            code.loadThis();
            code.loadArg(i);
            code.putField(self, field(i), captured[i]);
        }
        code.returnValue();
        code.endMethod();
    }

    private void writeFactory(ClassWriter out) {
        boolean isMadeOnce = captured().length == 0;
        Method maker = isMadeOnce ? new Method("<clinit>", "()V") : new Method(FACTORY, factoryType.getDescriptor());
        GeneratorAdapter code = new GeneratorAdapter(ACC_STATIC, maker, null, null, out);
        code.newInstance(self);
        code.dup();
        code.loadArgs();
        code.invokeConstructor(self, constructor());
        if (isMadeOnce) {
            out.visitField(
                    ACC_STATIC | ACC_FINAL, INSTANCE, functionalInterface().getDescriptor(), null, null);
            code.putStatic(self, INSTANCE, functionalInterface());
        }
        code.returnValue();
        code.endMethod();
    }

    private void writeCall(ClassWriter out) {
        GeneratorAdapter code = new GeneratorAdapter(ACC_PUBLIC, interfaceMethod, null, null, out);
        Type owner = Type.getObjectType(implementation.getOwner());
        boolean isConstructor = implementation.getTag() == H_NEWINVOKESPECIAL;
        List<Type> wanted = new ArrayList<>(List.of(Type.getArgumentTypes(implementation.getDesc())));
        if (isConstructor) {
            code.newInstance(owner);
            code.dup();
        } else if (implementation.getTag() != H_INVOKESTATIC) {
            wanted.add(0, owner);
        }
        Type[] captured = captured();
        for (int i = 0; i < captured.length; i++) {
            code.loadThis();
            code.getField(self, field(i), captured[i]);
        }
        Type[] erased = interfaceMethod.getArgumentTypes();
        Type[] dynamic = dynamicMethodType.getArgumentTypes();
        for (int i = 0; i < erased.length; i++) {
            code.loadArg(i);
            Conversions.convert(code, erased[i], dynamic[i]);
            Conversions.convert(code, dynamic[i], wanted.get(captured.length + i));
        }
        code.visitMethodInsn(
                opcode(),
                implementation.getOwner(),
                implementation.getName(),
                implementation.getDesc(),
                implementation.isInterface());
        Type result = isConstructor ? owner : Type.getReturnType(implementation.getDesc());
        Conversions.convert(code, result, interfaceMethod.getReturnType());
        code.returnValue();
        code.endMethod();
    }

    private int opcode() {
        return switch (implementation.getTag()) {
            case H_INVOKESTATIC -> INVOKESTATIC;
            case H_INVOKEVIRTUAL -> INVOKEVIRTUAL;
            case H_INVOKEINTERFACE -> INVOKEINTERFACE;
            case H_NEWINVOKESPECIAL -> INVOKESPECIAL;
            default -> throw new IllegalArgumentException(self.getClassName() + " cannot call " + implementation);
        };
    }

    private Type[] captured() {
        return factoryType.getArgumentTypes();
    }

    private Type functionalInterface() {
        return factoryType.getReturnType();
    }

    private Method constructor() {
        return new Method(CONSTRUCTOR, Type.VOID_TYPE, captured());
    }

    private static String field(int index) {
        return "captured" + index;
    }
}
