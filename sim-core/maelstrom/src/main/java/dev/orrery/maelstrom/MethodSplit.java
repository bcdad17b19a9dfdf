package dev.orrery.maelstrom;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.CodeSizeEvaluator;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/**
 * The division of a large function into methods that the JVM compiles. A part that jumps to another stores the local variables in {@link
 * WordMemory#handOver} and returns the number of the target, and the function calls the part with that target.
 */
final class MethodSplit implements Opcodes {
    private static final int MAX_BYTES = 7_000;
    private static final int PART_BYTES = 3_500;

    /** The bytes that a jump to another part adds. */
    private static final int EXIT_BYTES = 6;

    /** The low bits of a jump target, which number it within its part; the bits above them number the part. */
    private static final int TARGET_BITS = 12;

    private static final int RETURNED = -1;

    private final ClassNode type;
    private final MethodNode method;
    private final Type result;

    /** The slot of the memory, which the instance follows. */
    private final int memory;

    /** The types of the parameters and local variables of the function, by their slots. */
    private final Map<Integer, Type> variables = new TreeMap<>();

    /** The instructions of each part; the first is a label. */
    private final List<List<AbstractInsnNode>> parts = new ArrayList<>();

    /** For each part, its labels to which other parts jump. */
    private final List<List<LabelNode>> entries = new ArrayList<>();

    private final Map<AbstractInsnNode, Integer> partOf = new HashMap<>();

    private MethodSplit(ClassNode type, MethodNode method) {
        this.type = type;
        this.method = method;
        result = Type.getReturnType(method.desc);
        memory = (Type.getArgumentsAndReturnSizes(method.desc) >> 2) - 3;
    }

    /** Divides a function if it is large. One that has handlers of exceptions or several results, or jumps with operands, stays whole. */
    static void divide(ClassNode type, MethodNode method) {
        CodeSizeEvaluator size = new CodeSizeEvaluator(null);
        method.instructions.accept(size);
        if (size.getMinSize() > MAX_BYTES && method.tryCatchBlocks.isEmpty()) {
            MethodSplit split = new MethodSplit(type, method);
            if (split.findVariables() && split.cut()) {
                split.write();
            }
        }
    }

    /** Returns false if a variable is not always the same kind of number. */
    private boolean findVariables() {
        List<Type> kinds = List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE, Type.DOUBLE_TYPE);
        for (AbstractInsnNode each : method.instructions) {
            if (each instanceof VarInsnNode access && access.var != memory && access.var != memory + 1) {
                int kind = access.getOpcode() - (access.getOpcode() >= ISTORE ? ISTORE : ILOAD);
                if (kind >= kinds.size()
                        || !variables
                                .computeIfAbsent(access.var, slot -> kinds.get(kind))
                                .equals(kinds.get(kind))) {
                    return false;
                }
            }
        }
        return result.getSort() < Type.ARRAY
                && method.maxLocals < WordMemory.HAND_OVER_WORDS
                && variables.entrySet().stream()
                        .noneMatch(each -> each.getValue().getSize() == 2 && variables.containsKey(each.getKey() + 1));
    }

    /** Cuts the code at places without operands; returns false if a jump between parts has some. */
    private boolean cut() {
        Frame<BasicValue>[] frames;
        try {
            method.maxStack += 2;
            frames = new Analyzer<>(new BasicInterpreter()).analyze(type.name, method);
        } catch (AnalyzerException unexpected) {
            return false;
        }
        CodeSizeEvaluator size = new CodeSizeEvaluator(null);
        int exits = 0;
        AbstractInsnNode[] all = method.instructions.toArray();
        for (int i = 0; i < all.length; i++) {
            if (frames[i] == null) {
                continue;
            }
            if (i == 0 || (size.getMaxSize() + exits * EXIT_BYTES > PART_BYTES && frames[i].getStackSize() == 0)) {
                LabelNode first = new LabelNode();
                partOf.put(first, parts.size());
                parts.add(new ArrayList<>(List.of(first)));
                entries.add(new ArrayList<>(List.of(first)));
                size = new CodeSizeEvaluator(null);
                exits = 0;
            }
            partOf.put(all[i], parts.size() - 1);
            parts.get(parts.size() - 1).add(all[i]);
            all[i].accept(size);
            exits += targets(all[i]).size();
        }
        for (List<AbstractInsnNode> part : parts) {
            for (AbstractInsnNode each : part) {
                for (LabelNode target : targets(each)) {
                    List<LabelNode> ofTarget = entries.get(part(target));
                    if (part(target) != part(each) && !ofTarget.contains(target)) {
                        if (frames[method.instructions.indexOf(target)].getStackSize() > 0) {
                            return false;
                        }
                        ofTarget.add(target);
                    }
                }
            }
        }
        return true;
    }

    private int part(AbstractInsnNode instruction) {
        return Objects.requireNonNull(partOf.get(instruction));
    }

    private static List<LabelNode> targets(AbstractInsnNode instruction) {
        if (instruction instanceof TableSwitchInsnNode cases) {
            List<LabelNode> all = new ArrayList<>(cases.labels);
            all.add(cases.dflt);
            return all;
        }
        return instruction instanceof JumpInsnNode jump ? List.of(jump.label) : List.of();
    }

    /** Writes the parts, and the function that calls them. */
    private void write() {
        method.instructions.resetLabels();
        MethodNode code = new MethodNode(method.access, method.name, method.desc, null, null);
        Type[] parameters = Type.getArgumentTypes(method.desc);
        for (int i = 0, slot = 0; slot < memory; slot += parameters[i++].getSize()) {
            store(code, slot, slot, parameters[i]);
        }
        int target = memory + 2;
        Label next = new Label();
        Label end = new Label();
        Label[] calls = parts.stream().map(part -> new Label()).toArray(Label[]::new);
        code.visitInsn(ICONST_0);
        code.visitLabel(next);
        code.visitInsn(DUP);
        code.visitVarInsn(ISTORE, target);
        code.visitIntInsn(BIPUSH, TARGET_BITS);
        code.visitInsn(ISHR);
        code.visitTableSwitchInsn(0, calls.length - 1, end, calls);
        for (int i = 0; i < calls.length; i++) {
            MethodNode part = writePart(i);
            type.methods.add(part);
            code.visitLabel(calls[i]);
            code.visitVarInsn(ILOAD, target);
            code.visitVarInsn(ALOAD, memory);
            code.visitVarInsn(ALOAD, memory + 1);
            code.visitMethodInsn(INVOKESTATIC, type.name, part.name, part.desc, false);
            code.visitJumpInsn(GOTO, next);
        }
        code.visitLabel(end);
        if (result.getSort() != Type.VOID) {
            load(code, 0, result);
        }
        code.visitInsn(result.getOpcode(IRETURN));
        method.instructions = code.instructions;
    }

    /** Writes a part. Its variables have the slots that they had in the function. */
    private MethodNode writePart(int index) {
        Type[] parameters = Type.getArgumentTypes(method.desc);
        String descriptor = Type.getMethodDescriptor(
                Type.INT_TYPE, Type.INT_TYPE, parameters[parameters.length - 2], parameters[parameters.length - 1]);
        MethodNode code = new MethodNode(method.access, method.name + "_" + index, descriptor, null, null);
        code.visitVarInsn(ILOAD, 0);
        code.visitVarInsn(ALOAD, 1);
        code.visitVarInsn(ALOAD, 2);
        code.visitVarInsn(ASTORE, memory + 1);
        code.visitVarInsn(ASTORE, memory);
        variables.forEach((slot, kind) -> {
            load(code, slot, kind);
            code.visitVarInsn(kind.getOpcode(ISTORE), slot);
        });
        Label[] own = entries.get(index).stream().map(LabelNode::getLabel).toArray(Label[]::new);
        code.visitTableSwitchInsn(index << TARGET_BITS, (index << TARGET_BITS) + own.length - 1, own[0], own);

        Map<LabelNode, Label> exits = new LinkedHashMap<>();
        Function<LabelNode, Label> place =
                label -> part(label) == index ? label.getLabel() : exits.computeIfAbsent(label, other -> new Label());
        for (AbstractInsnNode each : parts.get(index)) {
            if (each instanceof JumpInsnNode jump) {
                code.visitJumpInsn(jump.getOpcode(), place.apply(jump.label));
            } else if (each instanceof TableSwitchInsnNode cases) {
                code.visitTableSwitchInsn(
                        cases.min,
                        cases.max,
                        place.apply(cases.dflt),
                        cases.labels.stream().map(place).toArray(Label[]::new));
            } else if (each.getOpcode() >= IRETURN && each.getOpcode() <= RETURN) {
                if (each.getOpcode() != RETURN) {
                    code.visitVarInsn(result.getOpcode(ISTORE), method.maxLocals);
                    store(code, method.maxLocals, 0, result);
                }
                code.visitLdcInsn(RETURNED);
                code.visitInsn(IRETURN);
            } else {
                each.accept(code);
            }
        }
        if (index + 1 < parts.size()) {
            code.visitJumpInsn(GOTO, place.apply(entries.get(index + 1).get(0)));
        }
        Label leave = new Label();
        exits.forEach((target, exit) -> {
            code.visitLabel(exit);
            code.visitLdcInsn(
                    (part(target) << TARGET_BITS) + entries.get(part(target)).indexOf(target));
            code.visitJumpInsn(GOTO, leave);
        });
        code.visitLabel(leave);
        variables.forEach((slot, kind) -> store(code, slot, slot, kind));
        code.visitInsn(IRETURN);
        return code;
    }

    /** Pushes a word of the hand-over. */
    private void load(MethodNode code, int word, Type kind) {
        address(code, word);
        code.visitInsn(LALOAD);
        if (kind.getSize() == 1) {
            code.visitInsn(L2I);
        }
        if (kind.getSort() == Type.FLOAT) {
            code.visitMethodInsn(INVOKESTATIC, "java/lang/Float", "intBitsToFloat", "(I)F", false);
        } else if (kind.getSort() == Type.DOUBLE) {
            code.visitMethodInsn(INVOKESTATIC, "java/lang/Double", "longBitsToDouble", "(J)D", false);
        }
    }

    /** Stores a variable in a word of the hand-over. */
    private void store(MethodNode code, int slot, int word, Type kind) {
        address(code, word);
        code.visitVarInsn(kind.getOpcode(ILOAD), slot);
        if (kind.getSort() == Type.FLOAT) {
            code.visitMethodInsn(INVOKESTATIC, "java/lang/Float", "floatToRawIntBits", "(F)I", false);
        } else if (kind.getSort() == Type.DOUBLE) {
            code.visitMethodInsn(INVOKESTATIC, "java/lang/Double", "doubleToRawLongBits", "(D)J", false);
        }
        if (kind.getSize() == 1) {
            code.visitInsn(I2L);
        }
        code.visitInsn(LASTORE);
    }

    private void address(MethodNode code, int word) {
        code.visitVarInsn(ALOAD, memory);
        code.visitFieldInsn(GETFIELD, Type.getInternalName(WordMemory.class), "handOver", "[J");
        code.visitIntInsn(SIPUSH, word);
    }
}
