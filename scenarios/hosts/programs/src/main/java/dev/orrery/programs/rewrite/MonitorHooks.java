package dev.orrery.programs.rewrite;

import java.util.Map;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Replaces the monitors in a method by those of simulated threads. */
class MonitorHooks extends HookCalls {
    private static final Map<String, String> METHODS = Map.of(
            "wait()V", "await",
            "wait(J)V", "await",
            "wait(JI)V", "await",
            "notify()V", "signal",
            "notifyAll()V", "signalAll");

    private final boolean isSimulated;

    /** @param isSimulated whether only simulated threads run this code; monitors are kept otherwise */
    MonitorHooks(MethodVisitor next, boolean isSimulated) {
        super(next);
        this.isSimulated = isSimulated;
    }

    @Override
    public void visitInsn(int opcode) {
        if (isSimulated && (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT)) {
            String name = opcode == Opcodes.MONITORENTER ? "monitorEnter" : "monitorExit";
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, "(Ljava/lang/Object;)V", false);
        } else {
            super.visitInsn(opcode);
        }
    }

    @Override
    Call replace(Call call) {
        // Later compilers name an interface as the owner.
        boolean isOfObject = call.opcode() == Opcodes.INVOKEVIRTUAL || call.opcode() == Opcodes.INVOKEINTERFACE;
        String hook = isSimulated && isOfObject ? METHODS.get(call.name() + call.descriptor()) : null;
        return hook == null ? super.replace(call) : call.to(HOOKS, hook, "java/lang/Object");
    }
}
