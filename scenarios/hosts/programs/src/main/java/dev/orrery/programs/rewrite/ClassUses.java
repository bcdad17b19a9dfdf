package dev.orrery.programs.rewrite;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A visitor that calls a hook before an object is created, so that a {@link MovedInitializer} can run first. */
class ClassUses extends MethodVisitor {
    static final String STATE = "dev/orrery/programs/hook/ClassState";

    private final Predicate<String> isGuarded;

    /** Frames identify a new object by the label of its instruction, which must therefore move behind the hook. */
    private final Map<Label, Label> moved = new HashMap<>();

    private @Nullable Label last;

    /** @param isGuarded selects the classes whose uses call the hook */
    ClassUses(MethodVisitor next, Predicate<String> isGuarded) {
        super(Opcodes.ASM9, next);
        this.isGuarded = isGuarded;
    }

    static boolean isOutsideJdk(String type) {
        return !type.startsWith("java/") && !type.startsWith("dev/orrery/") && !type.startsWith("[");
    }

    final void guard(String type) {
        if (isGuarded.test(type)) {
            super.visitLdcInsn(Type.getObjectType(type));
            super.visitMethodInsn(Opcodes.INVOKESTATIC, STATE, "beforeUse", "(Ljava/lang/Class;)V", false);
        }
    }

    @Override
    public void visitLabel(Label label) {
        last = label;
        super.visitLabel(label);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        if (opcode == Opcodes.NEW) {
            guard(type);
            if (last != null) {
                super.visitLabel(moved(last));
                last = null;
            }
        }
        super.visitTypeInsn(opcode, type);
    }

    private Label moved(Label label) {
        return moved.computeIfAbsent(label, first -> new Label());
    }

    private Object[] moved(Object[] types, int count) {
        Object[] result = new Object[count];
        for (int i = 0; i < count; i++) {
            result[i] = types[i] instanceof Label label ? moved(label) : types[i];
        }
        return result;
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        Object[] movedLocals = type == Opcodes.F_CHOP ? locals : moved(locals, localCount);
        super.visitFrame(type, localCount, movedLocals, stackCount, moved(stack, stackCount));
    }
}
