package io.matriarch.spring;

import io.matriarch.spring.ClassFiles.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;

/**
 * Follows references to a bean through the operand stack and the local variables of one method. Reads a method with a loop until no
 * value changes. As in the JVM, a {@code long} or a {@code double} takes two slots.
 */
final class ValueFlow extends MethodVisitor {
    /** The certain referent of a slot. */
    enum Kind {
        /** The bean itself, not its proxy. */
        BEAN,
        /** A lambda or an object that holds the bean. */
        HOLDER,
        OTHER
    }

    /** @param closures the code that a holder can run */
    record Value(Kind kind, Set<Closure> closures) {
        static final Value BEAN = new Value(Kind.BEAN, Set.of());
        static final Value HOLDER = new Value(Kind.HOLDER, Set.of());
        static final Value OTHER = new Value(Kind.OTHER, Set.of());

        static Value running(Set<Closure> closures) {
            return closures.isEmpty() ? OTHER : new Value(Kind.HOLDER, closures);
        }

        boolean isBean() {
            return kind == Kind.BEAN;
        }

        boolean isKnown() {
            return kind != Kind.OTHER;
        }

        /** Returns the value of a slot that holds one of the two. */
        Value or(Value other) {
            Set<Closure> both = new LinkedHashSet<>(closures);
            both.addAll(other.closures);
            return kind == other.kind ? new Value(kind, both) : running(both);
        }

        /** Drops the closures below a depth, so that a loop or a recursion that nests lambdas reaches a fixed point. */
        Value limit(int depth) {
            return new Value(
                    kind,
                    closures.stream()
                            .filter(closure -> depth > 0)
                            .map(closure -> new Closure(
                                    closure.method(),
                                    closure.isVirtual(),
                                    closure.arguments().stream()
                                            .map(one -> one.limit(depth - 1))
                                            .toList()))
                            .collect(Collectors.toCollection(LinkedHashSet::new)));
        }
    }

    /** @param arguments the first slots of the arguments */
    record Closure(Member method, boolean isVirtual, List<Value> arguments) {}

    /** The values that can reach a label. */
    private record Frame(List<Value> stack, Map<Integer, Value> locals) {}

    private record TryBlock(Label start, Label end, Label handler) {}

    /** Receives the instructions through which a value leaves or enters the method. Arguments start with the receiver. */
    interface Effects {
        /** Returns the result, or the new object for a constructor. */
        Value invoke(int opcode, Member method, List<Value> arguments);

        Value read(String owner, String field);

        void write(String owner, String field, Value value);

        /** The value goes where it cannot be followed. */
        void lose(Value value);
    }

    /** The change in the size of the stack for each opcode without an operand, as a digit that is 4 too high. */
    private static final String STACK_CHANGES = "4555555556655566" // 0: constants
            + ".".repeat(30) // 16: instructions with operands
            + "34343333" // 46: array loads
            + ".".repeat(25) // 54: stores
            + "10101111" // 79: array stores
            + "32......." // 87: pop, and the instructions that copy slots
            + "3232".repeat(5) // 96: add, subtract, multiply, divide, remainder
            + "4444333333323232." // 116: negate, shift, and, or, xor, iinc
            + "545334455343444" // 133: conversions
            + "13311"; // 148: comparisons

    private final Effects effects;
    private final Map<Integer, Frame> frames;

    /** Each pass has new labels, but meets them in the same order. The position in that order is the key of a frame. */
    private final Map<Label, Integer> positions = new HashMap<>();

    private final Set<Label> visited = new HashSet<>();
    private final List<TryBlock> tryBlocks = new ArrayList<>();
    private final List<Value> returned = new ArrayList<>();
    private Map<Integer, Value> locals = new HashMap<>();
    private List<Value> stack = new ArrayList<>();
    private boolean fallsThrough = true;
    private boolean needsAnotherPass;

    private ValueFlow(List<Value> arguments, Effects effects, Map<Integer, Frame> frames) {
        super(SpringAsmInfo.ASM_VERSION);
        this.effects = effects;
        this.frames = frames;
        for (int slot = 0; slot < arguments.size(); slot++) {
            locals.put(slot, arguments.get(slot));
        }
    }

    /** Reports the effects of the method, and returns its result. */
    static Value follow(ClassFiles files, Member method, List<Value> arguments, Effects effects) {
        Map<Integer, Frame> frames = new HashMap<>();
        ValueFlow pass;
        do {
            pass = new ValueFlow(arguments, effects, frames);
            files.visit(method, pass);
        } while (pass.needsAnotherPass);
        return pass.returned.stream().reduce(Value::or).orElse(Value.OTHER);
    }

    private void push(Value value, int slots) {
        stack.addAll(Collections.nCopies(slots, value));
    }

    private List<Value> pop(int slots) {
        // Code that only a backward jump reaches starts with an unknown stack.
        stack.addAll(0, Collections.nCopies(Math.max(0, slots - stack.size()), Value.OTHER));
        List<Value> top = stack.subList(stack.size() - slots, stack.size());
        List<Value> values = List.copyOf(top);
        top.clear();
        return values;
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
            int copied = (opcode - Opcodes.DUP) / 3 + 1;
            List<Value> top = pop(copied + (opcode - Opcodes.DUP) % 3);
            stack.addAll(top.subList(top.size() - copied, top.size()));
            stack.addAll(top);
        } else if (opcode == Opcodes.SWAP) {
            List<Value> top = pop(2);
            stack.addAll(List.of(top.get(1), top.get(0)));
        } else if (opcode == Opcodes.AASTORE) {
            effects.lose(pop(3).get(2));
        } else if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
            pop(1);
        } else if (opcode < STACK_CHANGES.length()) {
            int change = STACK_CHANGES.charAt(opcode) - '4';
            pop(Math.max(0, -change));
            push(Value.OTHER, Math.max(0, change));
        } else if (opcode != Opcodes.ARRAYLENGTH) { // return or throw
            if (opcode == Opcodes.ARETURN) {
                returned.addAll(pop(1));
            }
            fallsThrough = false;
        }
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        push(Value.OTHER, opcode == Opcodes.NEWARRAY ? 0 : 1);
    }

    @Override
    public void visitLdcInsn(Object constant) {
        push(Value.OTHER, constant instanceof Long || constant instanceof Double ? 2 : 1);
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        switch (opcode) {
            case Opcodes.ALOAD -> stack.add(locals.getOrDefault(slot, Value.OTHER));
            case Opcodes.ASTORE -> {
                locals.put(slot, pop(1).get(0));
                jumpToHandlers();
            }
            case Opcodes.ILOAD, Opcodes.FLOAD -> push(Value.OTHER, 1);
            case Opcodes.LLOAD, Opcodes.DLOAD -> push(Value.OTHER, 2);
            case Opcodes.LSTORE, Opcodes.DSTORE -> pop(2);
            default -> pop(1);
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.INSTANCEOF) {
            pop(1);
        }
        push(Value.OTHER, opcode == Opcodes.NEW || opcode == Opcodes.INSTANCEOF ? 1 : 0);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        pop(dimensions - 1);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        int slots = Type.getType(descriptor).getSize();
        switch (opcode) {
            case Opcodes.GETSTATIC -> push(Value.OTHER, slots);
            case Opcodes.PUTSTATIC -> effects.lose(pop(slots).get(0));
            case Opcodes.PUTFIELD -> effects.write(owner, name, pop(1 + slots).get(1));
            default -> {
                pop(1);
                push(effects.read(owner, name), slots);
            }
        }
    }

    /** Includes a receiver. */
    private static int argumentSlots(String descriptor) {
        return Type.getArgumentsAndReturnSizes(descriptor) >> 2;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Member method = new Member(owner, name, descriptor);
        List<Value> arguments = pop(argumentSlots(descriptor) - (opcode == Opcodes.INVOKESTATIC ? 1 : 0));
        Value result = effects.invoke(opcode, method, arguments);
        if (method.isConstructor() && !stack.isEmpty()) {
            stack.set(stack.size() - 1, result); // the compiler has made a copy of the new object
        }
        push(result, Type.getReturnType(descriptor).getSize());
    }

    /** Lambdas and method references. A lambda can also run the closures that it captures. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... constants) {
        List<Value> captured = pop(argumentSlots(descriptor) - 1);
        Value lambda = Value.OTHER;
        if (bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory")
                && constants[1] instanceof Handle body
                && captured.stream().anyMatch(Value::isKnown)) {
            Closure closure = new Closure(
                    new Member(body.getOwner(), body.getName(), body.getDesc()),
                    body.getTag() == Opcodes.H_INVOKEVIRTUAL || body.getTag() == Opcodes.H_INVOKEINTERFACE,
                    captured.stream().map(value -> value.limit(1)).toList());
            lambda = captured.stream().reduce(Value.running(Set.of(closure)), Value::or);
        }
        push(lambda, Type.getReturnType(descriptor).getSize());
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (opcode != Opcodes.GOTO) {
            pop(opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE ? 2 : 1);
        }
        jumpTo(target);
        fallsThrough = opcode != Opcodes.GOTO;
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        visitSwitch(otherwise, cases);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        visitSwitch(otherwise, cases);
    }

    private void visitSwitch(Label otherwise, Label[] cases) {
        pop(1);
        jumpTo(otherwise);
        List.of(cases).forEach(this::jumpTo);
        fallsThrough = false;
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String exception) {
        tryBlocks.add(new TryBlock(start, end, handler));
    }

    private void jumpToHandlers() {
        tryBlocks.stream()
                .filter(block -> visited.contains(block.start()) && !visited.contains(block.end()))
                .forEach(block -> merge(block.handler(), List.of(Value.OTHER)));
    }

    private void jumpTo(Label target) {
        merge(target, stack);
    }

    private void merge(Label target, List<Value> operands) {
        Frame merged = new Frame(new ArrayList<>(operands), new HashMap<>(locals));
        Frame earlier = frames.put(position(target), merged);
        if (earlier != null) {
            for (int slot = 0; slot < Math.min(operands.size(), earlier.stack().size()); slot++) {
                merged.stack().set(slot, operands.get(slot).or(earlier.stack().get(slot)));
            }
            earlier.locals().forEach((slot, value) -> merged.locals().merge(slot, value, Value::or));
        }
        needsAnotherPass |=
                visited.contains(target) && (earlier == null || !merged.locals().equals(earlier.locals()));
    }

    private int position(Label label) {
        return positions.computeIfAbsent(label, _ -> positions.size());
    }

    @Override
    public void visitLabel(Label label) {
        if (fallsThrough) {
            jumpTo(label);
        }
        Frame frame = frames.getOrDefault(position(label), new Frame(List.of(), Map.of()));
        stack = new ArrayList<>(frame.stack());
        locals = new HashMap<>(frame.locals());
        fallsThrough = true;
        visited.add(label);
        jumpToHandlers();
    }
}
