package io.matriarch.spring;

import io.matriarch.spring.ClassFiles.Member;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows references to a bean through the operand stack and the local variables of one method. Reads a method with a loop until no
 * value changes. As in the JVM, a {@code long} or a {@code double} takes two slots.
 */
final class ValueFlow {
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

    /** Receives the instructions through which a value leaves or enters the method. Arguments start with the receiver. */
    interface Effects {
        /** Returns the result, or the new object for a constructor. */
        Value invoke(Opcode opcode, Member method, List<Value> arguments);

        Value read(String owner, String field);

        void write(String owner, String field, Value value);

        /** The value goes where it cannot be followed. */
        void lose(Value value);
    }

    private final Effects effects;
    private final Map<Label, Frame> frames;
    private final Set<Label> visited = new HashSet<>();
    private final List<ExceptionCatch> tryBlocks = new ArrayList<>();
    private final List<Value> returned = new ArrayList<>();
    private Map<Integer, Value> locals = new HashMap<>();
    private List<Value> stack = new ArrayList<>();
    private boolean fallsThrough = true;
    private boolean needsAnotherPass;

    private ValueFlow(List<Value> arguments, Effects effects, Map<Label, Frame> frames) {
        this.effects = effects;
        this.frames = frames;
        for (int slot = 0; slot < arguments.size(); slot++) {
            locals.put(slot, arguments.get(slot));
        }
    }

    /** Reports the effects of the method, and returns its result. */
    static Value follow(ClassFiles files, Member method, List<Value> arguments, Effects effects) {
        Map<Label, Frame> frames = new HashMap<>();
        List<CodeElement> code = files.code(method);
        ValueFlow pass;
        do {
            pass = new ValueFlow(arguments, effects, frames);
            code.forEach(pass::apply);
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

    /** Replaces operands with a result that is not the bean. */
    private void compute(int operandSlots, int resultSlots) {
        pop(operandSlots);
        push(Value.OTHER, resultSlots);
    }

    private void apply(CodeElement element) {
        switch (element) {
            case ExceptionCatch block -> tryBlocks.add(block);
            case LabelTarget target -> reach(target.label());
            case ConstantInstruction constant -> compute(0, constant.typeKind().slotSize());
            case LoadInstruction load
            when load.typeKind() == TypeKind.REFERENCE -> stack.add(locals.getOrDefault(load.slot(), Value.OTHER));
            case LoadInstruction load -> compute(0, load.typeKind().slotSize());
            case StoreInstruction store
            when store.typeKind() == TypeKind.REFERENCE -> {
                locals.put(store.slot(), pop(1).getFirst());
                jumpToHandlers();
            }
            case StoreInstruction store -> pop(store.typeKind().slotSize());
            case ArrayLoadInstruction load -> compute(2, load.typeKind().slotSize());
            case ArrayStoreInstruction store ->
                effects.lose(pop(2 + store.typeKind().slotSize()).getLast());
            case ConvertInstruction convert ->
                compute(convert.fromType().slotSize(), convert.toType().slotSize());
            case OperatorInstruction operator ->
                operate(operator.opcode(), operator.typeKind().slotSize());
            case StackInstruction instruction -> rearrange(instruction.opcode());
            case MonitorInstruction _ -> pop(1);
            case NewObjectInstruction _ -> compute(0, 1);
            case NewMultiArrayInstruction array -> compute(array.dimensions(), 1);
            case TypeCheckInstruction check when check.opcode() == Opcode.INSTANCEOF -> compute(1, 1);
            case FieldInstruction field -> access(field);
            case InvokeInstruction call -> invoke(call);
            case InvokeDynamicInstruction call -> capture(call);
            case BranchInstruction branch -> branch(branch.opcode(), branch.target());
            case TableSwitchInstruction table -> select(table.defaultTarget(), table.cases());
            case LookupSwitchInstruction lookup -> select(lookup.defaultTarget(), lookup.cases());
            case ReturnInstruction exit
            when exit.typeKind() == TypeKind.REFERENCE -> {
                returned.addAll(pop(1));
                fallsThrough = false;
            }
            case ReturnInstruction _, ThrowInstruction _ -> fallsThrough = false;
            default -> {} // a cast, or an instruction that changes no reference and no size of the stack
        }
    }

    private void operate(Opcode opcode, int slots) {
        switch (opcode) {
            case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> compute(slots, slots);
            case ISHL, ISHR, IUSHR, LSHL, LSHR, LUSHR -> compute(slots + 1, slots);
            case LCMP, FCMPL, FCMPG, DCMPL, DCMPG -> compute(2 * slots, 1);
            default -> compute(2 * slots, slots);
        }
    }

    private void rearrange(Opcode opcode) {
        switch (opcode) {
            case POP -> pop(1);
            case POP2 -> pop(2);
            case DUP -> duplicate(1, 0);
            case DUP_X1 -> duplicate(1, 1);
            case DUP_X2 -> duplicate(1, 2);
            case DUP2 -> duplicate(2, 0);
            case DUP2_X1 -> duplicate(2, 1);
            case DUP2_X2 -> duplicate(2, 2);
            default -> stack.addAll(pop(2).reversed()); // SWAP
        }
    }

    private void duplicate(int copied, int skipped) {
        List<Value> top = pop(copied + skipped);
        stack.addAll(top.subList(skipped, top.size()));
        stack.addAll(top);
    }

    private void access(FieldInstruction field) {
        String owner = field.owner().asInternalName();
        String name = field.name().stringValue();
        int slots = TypeKind.from(field.typeSymbol()).slotSize();
        switch (field.opcode()) {
            case GETSTATIC -> push(Value.OTHER, slots);
            case PUTSTATIC -> effects.lose(pop(slots).get(0));
            case PUTFIELD -> effects.write(owner, name, pop(1 + slots).get(1));
            default -> {
                pop(1);
                push(effects.read(owner, name), slots);
            }
        }
    }

    private static int parameterSlots(MethodTypeDesc type) {
        return type.parameterList().stream()
                .map(TypeKind::from)
                .mapToInt(TypeKind::slotSize)
                .sum();
    }

    private void invoke(InvokeInstruction call) {
        Member method = new Member(call.owner().asInternalName(), call.name().stringValue(), call.typeSymbol());
        List<Value> arguments = pop(parameterSlots(method.type()) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1));
        Value result = effects.invoke(call.opcode(), method, arguments);
        if (method.isConstructor() && !stack.isEmpty()) {
            stack.set(stack.size() - 1, result); // the compiler has made a copy of the new object
        }
        push(result, TypeKind.from(method.type().returnType()).slotSize());
    }

    /** Lambdas and method references. A lambda can also run the closures that it captures. */
    private void capture(InvokeDynamicInstruction call) {
        List<Value> captured = pop(parameterSlots(call.typeSymbol()));
        Value lambda = Value.OTHER;
        if (captured.stream().anyMatch(Value::isKnown)
                && ClassFiles.nameOf(call.bootstrapMethod().owner()).equals("java/lang/invoke/LambdaMetafactory")
                && call.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc body) {
            Closure closure = new Closure(
                    new Member(
                            ClassFiles.nameOf(body.owner()),
                            body.methodName(),
                            MethodTypeDesc.ofDescriptor(body.lookupDescriptor())),
                    body.kind() == DirectMethodHandleDesc.Kind.VIRTUAL
                            || body.kind() == DirectMethodHandleDesc.Kind.INTERFACE_VIRTUAL,
                    captured.stream().map(value -> value.limit(1)).toList());
            lambda = captured.stream().reduce(Value.running(Set.of(closure)), Value::or);
        }
        push(lambda, TypeKind.from(call.typeSymbol().returnType()).slotSize());
    }

    private void branch(Opcode opcode, Label target) {
        int operands = switch (opcode) {
            case GOTO, GOTO_W -> 0;
            case IF_ICMPEQ, IF_ICMPNE, IF_ICMPLT, IF_ICMPGE, IF_ICMPGT, IF_ICMPLE, IF_ACMPEQ, IF_ACMPNE -> 2;
            default -> 1;
        };
        pop(operands);
        jumpTo(target);
        fallsThrough = operands > 0;
    }

    private void select(Label otherwise, List<SwitchCase> cases) {
        pop(1);
        jumpTo(otherwise);
        cases.forEach(one -> jumpTo(one.target()));
        fallsThrough = false;
    }

    private void jumpToHandlers() {
        tryBlocks.stream()
                .filter(block -> visited.contains(block.tryStart()) && !visited.contains(block.tryEnd()))
                .forEach(block -> merge(block.handler(), List.of(Value.OTHER)));
    }

    private void jumpTo(Label target) {
        merge(target, stack);
    }

    private void merge(Label target, List<Value> operands) {
        Frame merged = new Frame(new ArrayList<>(operands), new HashMap<>(locals));
        Frame earlier = frames.put(target, merged);
        if (earlier != null) {
            for (int slot = 0; slot < Math.min(operands.size(), earlier.stack().size()); slot++) {
                merged.stack().set(slot, operands.get(slot).or(earlier.stack().get(slot)));
            }
            earlier.locals().forEach((slot, value) -> merged.locals().merge(slot, value, Value::or));
        }
        needsAnotherPass |=
                visited.contains(target) && (earlier == null || !merged.locals().equals(earlier.locals()));
    }

    private void reach(Label label) {
        if (fallsThrough) {
            jumpTo(label);
        }
        Frame frame = frames.getOrDefault(label, new Frame(List.of(), Map.of()));
        stack = new ArrayList<>(frame.stack());
        locals = new HashMap<>(frame.locals());
        fallsThrough = true;
        visited.add(label);
        jumpToHandlers();
    }
}
