package io.matriarch.mutation;

import io.matriarch.mutation.Mutants.Mutant;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.bytecode.analysis.MethodTree;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * Records which mutants a test could detect. A probe before the mutated instruction fires when the test executes it. For a changed
 * boundary or boolean result, it fires only if the mutant would take another branch or return another value.
 */
public final class Probes {
    private static final BitSet FIRED = new BitSet();

    private Probes() {}

    public static void fire(int mutant) {
        FIRED.set(mutant);
    }

    public static void fireIfEqual(int a, int b, int mutant) {
        if (a == b) {
            FIRED.set(mutant);
        }
    }

    /** Returns the indexes of the mutants whose probes have fired since the last call. */
    static BitSet drain() {
        BitSet fired = (BitSet) FIRED.clone();
        FIRED.clear();
        return fired;
    }

    /** Returns {@code original} with a probe for each mutant of the sample that belongs to that class. */
    static byte[] insert(byte[] original, List<Mutant> sample) {
        ClassTree tree = ClassTree.fromBytes(original);
        // An insertion shifts the indexes, so all instructions are located first.
        Map<InsnList, Map.Entry<MethodTree, AbstractInsnNode>> probes = new LinkedHashMap<>();
        for (int i = 0; i < sample.size(); i++) {
            MutationDetails details = sample.get(i).details();
            if (details.getClassName().equals(tree.name())) {
                MethodTree method = tree.method(details.getId().getLocation()).orElseThrow();
                for (int index : details.getId().getIndexes()) {
                    AbstractInsnNode target = method.instruction(index - 1);
                    probes.put(probe(details.getMutator(), target.getOpcode(), i), Map.entry(method, target));
                }
            }
        }
        probes.forEach((probe, at) -> at.getKey().rawNode().instructions.insertBefore(at.getValue(), probe));
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        tree.rawNode().accept(writer);
        return writer.toByteArray();
    }

    private static InsnList probe(String mutator, int opcode, int mutant) {
        if (opcode < 0) {
            throw new IllegalStateException("PIT's index for " + mutator + " is not that of an instruction");
        }
        List<Integer> operands = List.of();
        if (mutator.contains("ConditionalsBoundary")) {
            operands = opcode >= Opcodes.IF_ICMPEQ ? List.of(Opcodes.DUP2) : List.of(Opcodes.DUP, Opcodes.ICONST_0);
        } else if (mutator.contains("BooleanTrue") && opcode == Opcodes.IRETURN) {
            operands = List.of(Opcodes.DUP, Opcodes.ICONST_0);
        } else if (mutator.contains("BooleanFalse") && opcode == Opcodes.IRETURN) {
            operands = List.of(Opcodes.DUP, Opcodes.ICONST_1);
        }
        InsnList probe = new InsnList();
        operands.forEach(operand -> probe.add(new InsnNode(operand)));
        probe.add(new LdcInsnNode(mutant));
        String owner = Probes.class.getName().replace('.', '/');
        probe.add(
                operands.isEmpty()
                        ? new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "fire", "(I)V")
                        : new MethodInsnNode(Opcodes.INVOKESTATIC, owner, "fireIfEqual", "(III)V"));
        return probe;
    }
}
