package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A method whose catch-all handlers show what they catch to a hook. Servers and schedulers catch {@code Throwable} and continue, which would hide a
 * failed assertion. A handler that rethrows, such as that of a try-with-resources statement, is not changed.
 */
final class CaughtErrors extends MethodNode {
    private final MethodVisitor next;

    CaughtErrors(MethodVisitor next, int access, String name, String descriptor) {
        super(Opcodes.ASM9, access, name, descriptor, null, null);
        this.next = next;
    }

    @Override
    public void visitEnd() {
        for (LabelNode handler : tryCatchBlocks.stream()
                .filter(block -> "java/lang/Throwable".equals(block.type) || "java/lang/Error".equals(block.type))
                .map(block -> block.handler)
                .distinct()
                .toList()) {
            if (instruction(handler) instanceof VarInsnNode store
                    && store.getOpcode() == Opcodes.ASTORE
                    && !isRethrown(store)) {
                instructions.insertBefore(store, new InsnNode(Opcodes.DUP));
                instructions.insertBefore(
                        store, new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "caught", "(Ljava/lang/Throwable;)V"));
            }
        }
        accept(next);
    }

    /** Returns whether the method throws the stored variable before it is assigned again. */
    private boolean isRethrown(VarInsnNode store) {
        return Arrays.stream(instructions.toArray())
                .skip(instructions.indexOf(store) + 1L)
                .filter(each -> each instanceof VarInsnNode use && use.var == store.var)
                .takeWhile(use -> use.getOpcode() == Opcodes.ALOAD)
                .map(use -> instruction(use.getNext()))
                .anyMatch(after -> after != null && after.getOpcode() == Opcodes.ATHROW);
    }

    /** Skips labels, line numbers and frames. */
    private static @Nullable AbstractInsnNode instruction(@Nullable AbstractInsnNode from) {
        AbstractInsnNode found = from;
        while (found != null && found.getOpcode() < 0) {
            found = found.getNext();
        }
        return found;
    }
}
