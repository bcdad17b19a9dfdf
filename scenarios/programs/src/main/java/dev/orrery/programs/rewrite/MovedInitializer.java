package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Hooks;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * A visitor that moves a static initializer into an ordinary method, in which a thread can wait. The JVM calls a real initializer from a native
 * frame, which pins the continuation.
 */
final class MovedInitializer extends ClassVisitor {
    private final String self;

    private MovedInitializer(ClassVisitor next, String self) {
        super(Opcodes.ASM9, next);
        this.self = self;
    }

    /** Moves the initializer of a class that is about to be defined. An interface stays unchanged, because its fields must be final. */
    static byte[] rewrite(byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        if ((reader.getAccess() & Opcodes.ACC_INTERFACE) != 0) {
            return bytes;
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        reader.accept(new MovedInitializer(writer, reader.getClassName()), 0);
        Hooks.addMovedInitializer(reader.getClassName().replace('/', '.'));
        return writer.toByteArray();
    }

    /** Removes {@code final} from the fields that the initializer assigns, because the JVM allows that only in a real initializer. */
    @Override
    public FieldVisitor visitField(
            int access, String name, String descriptor, String signature, @Nullable Object constant) {
        boolean isAssigned = (access & Opcodes.ACC_STATIC) != 0 && constant == null;
        return super.visitField(
                isAssigned ? access & ~Opcodes.ACC_FINAL : access, name, descriptor, signature, constant);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if (name.equals("<clinit>")) {
            // If the JVM initializes the class on a path without a hook, the moved code still runs, but cannot wait.
            ClassUses stub =
                    new ClassUses(super.visitMethod(access, name, descriptor, signature, exceptions), self::equals);
            stub.visitCode();
            stub.guard(self);
            stub.visitInsn(Opcodes.RETURN);
            stub.visitMaxs(0, 0);
            stub.visitEnd();
            int hidden = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
            return super.visitMethod(hidden, Hooks.movedInitializer(self), descriptor, signature, exceptions);
        }
        // A method reference reaches a method without a hook. A synchronized method starts in a real monitor.
        boolean isEntry = name.equals("<init>")
                || (access & (Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED)) == Opcodes.ACC_STATIC;
        return new ClassUses(super.visitMethod(access, name, descriptor, signature, exceptions), self::equals) {
            @Override
            public void visitCode() {
                super.visitCode();
                if (isEntry) {
                    guard(self);
                }
            }
        };
    }
}
