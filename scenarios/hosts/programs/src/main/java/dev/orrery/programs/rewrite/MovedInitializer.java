package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.ClassState;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A visitor that moves a static initializer into an ordinary method, which can run again in the next boot, and in which a thread can wait. The JVM
 * calls a real initializer from a native frame, which pins the continuation.
 */
final class MovedInitializer extends ClassVisitor {
    private final String self;
    private final boolean isInterface;
    private final boolean isReusable;

    MovedInitializer(ClassVisitor next, ClassReader reader, boolean isReusable) {
        super(Opcodes.ASM9, next);
        self = reader.getClassName();
        isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
        this.isReusable = isReusable;
    }

    /** Moves the initializer of a class that is not reusable and is about to be defined. An interface stays unchanged, because its fields must be final. */
    static byte[] rewrite(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        if ((reader.getAccess() & Opcodes.ACC_INTERFACE) != 0) {
            return bytes;
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        reader.accept(new MovedInitializer(writer, reader, /* isReusable= */ false), 0);
        ClassState.addMovedInitializer(
                GeneratedClasses.original(reader.getClassName()).replace('/', '.'));
        return writer.toByteArray();
    }

    /** Removes {@code final} from the fields that the initializer assigns, because the JVM allows that only in a real initializer. */
    @Override
    public FieldVisitor visitField(
            int access, String name, String descriptor, String signature, @Nullable Object constant) {
        boolean isAssigned = (access & Opcodes.ACC_STATIC) != 0 && constant == null && !isInterface;
        return super.visitField(
                isAssigned ? access & ~Opcodes.ACC_FINAL : access, name, descriptor, signature, constant);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if (name.equals("<clinit>")) {
            // The stub keeps the default serialVersionUID. If the JVM initializes a class that is not reusable on a
            // path without a hook, the moved code still runs, but cannot wait.
            ClassUses stub = new ClassUses(
                    super.visitMethod(Opcodes.ACC_STATIC, name, descriptor, signature, exceptions),
                    type -> !isReusable);
            stub.visitCode();
            stub.guard(self);
            stub.visitInsn(Opcodes.RETURN);
            stub.visitMaxs(0, 0);
            stub.visitEnd();
            int hidden = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
            return super.visitMethod(
                    hidden,
                    ClassState.movedInitializer(GeneratedClasses.original(self)),
                    descriptor,
                    signature,
                    exceptions);
        }
        MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
        if (name.startsWith(ClassState.ADDED)) {
            return next;
        }
        boolean isEntry = name.equals("<init>") || (access & Opcodes.ACC_STATIC) != 0;
        return new ClassUses(next, self::equals) {
            @Override
            public void visitCode() {
                super.visitCode();
                // A synchronized method starts in a real monitor, so MonitoredMethod adds its guard.
                if (isEntry && (access & Opcodes.ACC_SYNCHRONIZED) == 0) {
                    guard(self);
                } else if (isReusable && name.equals("finalize") && descriptor.equals("()V")) {
                    skipOutsideSimulation(next);
                }
            }

            // Guards the static fields in instance methods, because deserialization creates objects without a
            // constructor.
            @Override
            public void visitFieldInsn(int opcode, String owner, String field, String type) {
                if (!isEntry && (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC)) {
                    guard(owner);
                }
                super.visitFieldInsn(opcode, owner, field, type);
            }

            @Override
            public void visitTypeInsn(int opcode, String type) {
                next.visitTypeInsn(opcode, type);
            }

            @Override
            public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
                next.visitFrame(type, localCount, locals, stackCount, stack);
            }
        };
    }

    /** Keeps the JVM's finalizer thread from changing the static fields of a later boot. */
    private static void skipOutsideSimulation(MethodVisitor code) {
        Label simulated = new Label();
        code.visitMethodInsn(Opcodes.INVOKESTATIC, HookCalls.HOOKS, "isSimulated", "()Z", false);
        code.visitJumpInsn(Opcodes.IFNE, simulated);
        code.visitInsn(Opcodes.RETURN);
        code.visitLabel(simulated);
        code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        // The method may itself start with a frame, and two cannot be in one place.
        code.visitInsn(Opcodes.NOP);
    }
}
