package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A method with monitors, whose simulated threads use those of their node: a real one would stop the simulation if they waited for it. The method
 * keeps its modifiers, which programs can see. If it is synchronized, a simulated thread leaves the real monitor at once, and enters it again before
 * it returns, when no other thread of the simulation can have it.
 */
final class MonitoredMethod extends MethodNode {
    private final String owner;
    private final MethodVisitor next;
    private final UnaryOperator<MethodVisitor> simulated;
    private final @Nullable UnaryOperator<MethodVisitor> usual;

    /**
     * Creates an empty method.
     *
     * @param next receives the method at its end
     * @param simulated rewrites the code for simulated threads
     * @param usual rewrites the code for all others; null if there are none
     */
    MonitoredMethod(
            MethodVisitor next,
            String owner,
            int access,
            String name,
            String descriptor,
            UnaryOperator<MethodVisitor> simulated,
            @Nullable UnaryOperator<MethodVisitor> usual) {
        super(Opcodes.ASM9, access, name, descriptor, null, null);
        this.owner = owner;
        this.next = next;
        this.simulated = simulated;
        this.usual = usual;
    }

    private boolean isSynchronized() {
        return (access & Opcodes.ACC_SYNCHRONIZED) != 0;
    }

    private boolean isStatic() {
        return (access & Opcodes.ACC_STATIC) != 0;
    }

    private boolean hasMonitor() {
        return isSynchronized()
                || Arrays.stream(instructions.toArray())
                        .anyMatch(each -> each.getOpcode() == Opcodes.MONITORENTER
                                || (each instanceof MethodInsnNode call
                                        && call.owner.equals("java/lang/Object")
                                        && (call.name.equals("wait") || call.name.startsWith("notify"))));
    }

    @Override
    public void visitEnd() {
        super.visitEnd();
        if (usual != null && !hasMonitor()) {
            accept(usual.apply(next));
            return;
        }
        MethodNode first = copy(simulated);
        if (isSynchronized()) {
            leaveRealMonitor(first);
        }
        if (usual == null) {
            first.accept(next);
            return;
        }
        MethodNode all = copy(usual);
        LabelNode others = new LabelNode();
        InsnList begin = new InsnList();
        begin.add(new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "isSimulated", "()Z"));
        begin.add(new JumpInsnNode(Opcodes.IFEQ, others));
        begin.add(first.instructions);
        begin.add(others);
        begin.add(frame(parameters()));
        // The code may itself begin with a frame, and two cannot be in one place.
        begin.add(new InsnNode(Opcodes.NOP));
        all.instructions.insert(begin);
        all.tryCatchBlocks.addAll(first.tryCatchBlocks);
        all.accept(next);
    }

    private MethodNode copy(UnaryOperator<MethodVisitor> rewriting) {
        MethodNode copy = new MethodNode(Opcodes.ASM9, access, name, desc, null, null);
        accept(rewriting.apply(copy));
        return copy;
    }

    private void leaveRealMonitor(MethodNode method) {
        InsnList code = method.instructions;
        for (AbstractInsnNode each : code.toArray()) {
            if (each.getOpcode() >= Opcodes.IRETURN && each.getOpcode() <= Opcodes.RETURN) {
                code.insertBefore(each, exchange("monitorExit", Opcodes.MONITORENTER));
            }
        }
        LabelNode begin = new LabelNode();
        LabelNode end = new LabelNode();
        InsnList entry = new InsnList();
        entry.add(monitor());
        entry.add(new InsnNode(Opcodes.MONITOREXIT));
        code.add(end);
        code.add(new FrameNode(
                Opcodes.F_FULL, isStatic() ? 0 : 1, isStatic() ? new Object[0] : new Object[] {owner}, 1, new Object[] {
                    "java/lang/Throwable"
                }));
        code.add(exchange("monitorExit", Opcodes.MONITORENTER));
        code.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(begin, end, end, null));
        if (isStatic()) {
            initializeOwner(method, entry);
        }
        entry.add(monitor());
        entry.add(hook("monitorEnter"));
        entry.add(begin);
        code.insert(entry);
    }

    /** Runs a moved initializer between the two monitors. The real monitor must be held again if the initializer throws. */
    private void initializeOwner(MethodNode method, InsnList entry) {
        LabelNode begin = new LabelNode();
        LabelNode end = new LabelNode();
        LabelNode failed = new LabelNode();
        entry.add(begin);
        entry.add(monitor());
        entry.add(new MethodInsnNode(Opcodes.INVOKESTATIC, ClassUses.STATE, "beforeUse", "(Ljava/lang/Class;)V"));
        entry.add(end);
        method.instructions.add(failed);
        method.instructions.add(
                new FrameNode(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {"java/lang/Throwable"}));
        method.instructions.add(monitor());
        method.instructions.add(new InsnNode(Opcodes.MONITORENTER));
        method.instructions.add(new InsnNode(Opcodes.ATHROW));
        method.tryCatchBlocks.add(new TryCatchBlockNode(begin, end, failed, null));
    }

    private InsnList exchange(String hook, int opcode) {
        InsnList code = new InsnList();
        code.add(monitor());
        code.add(hook(hook));
        code.add(monitor());
        code.add(new InsnNode(opcode));
        return code;
    }

    private AbstractInsnNode monitor() {
        return isStatic() ? new LdcInsnNode(Type.getObjectType(owner)) : new VarInsnNode(Opcodes.ALOAD, 0);
    }

    private static AbstractInsnNode hook(String name) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, "(Ljava/lang/Object;)V");
    }

    private static FrameNode frame(List<Object> locals) {
        return new FrameNode(Opcodes.F_FULL, locals.size(), locals.toArray(), 0, new Object[0]);
    }

    /** Returns the types of the local variables at the beginning. */
    private List<Object> parameters() {
        List<Object> types = new ArrayList<>();
        if (!isStatic()) {
            types.add(name.equals("<init>") ? Opcodes.UNINITIALIZED_THIS : owner);
        }
        for (Type type : Type.getArgumentTypes(desc)) {
            types.add(
                    switch (type.getSort()) {
                        case Type.LONG -> Opcodes.LONG;
                        case Type.DOUBLE -> Opcodes.DOUBLE;
                        case Type.FLOAT -> Opcodes.FLOAT;
                        case Type.ARRAY, Type.OBJECT -> type.getInternalName();
                        default -> Opcodes.INTEGER;
                    });
        }
        return types;
    }
}
