package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;

import dev.orrery.programs.hook.ThreadSwitch;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Writes the two classes that call internal parts of the JDK, which this module cannot name in its sources: {@code JdkThreadSwitch}, the {@link
 * ThreadSwitch} on the JDK's continuations, and {@code Parking}, in place of {@code Unsafe.park} and the clock behind {@code Instant.now}.
 */
final class ThreadSwitchWriter {
    static final String SWITCH = "dev/orrery/programs/hook/JdkThreadSwitch";
    static final String PARKING = "dev/orrery/programs/hook/Parking";

    private static final String PARENT = "dev/orrery/programs/hook/ThreadSwitch";
    private static final String CONTINUATION = "jdk/internal/vm/Continuation";
    private static final String SCOPE = "jdk/internal/vm/ContinuationScope";
    private static final String HANDLE = "java/lang/invoke/MethodHandle";
    private static final String LOOKUP = "Ljava/lang/invoke/MethodHandles$Lookup;";

    private ThreadSwitchWriter() {}

    private interface Code {
        void write(MethodVisitor code);
    }

    private static ClassWriter begin(String name, String parent) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL, name, null, parent, null);
        return writer;
    }

    private static MethodVisitor method(ClassWriter writer, int access, String name, String descriptor, Code code) {
        MethodVisitor method = writer.visitMethod(access, name, descriptor, null, null);
        method.visitCode();
        code.write(method);
        method.visitInsn(Type.getReturnType(descriptor).getOpcode(Opcodes.IRETURN));
        method.visitMaxs(0, 0);
        method.visitEnd();
        return method;
    }

    static byte[] threadSwitch() {
        ClassWriter writer = begin(SWITCH, PARENT);
        writer.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, "SCOPE", "L" + SCOPE + ";", null, null);
        writer.visitField(Opcodes.ACC_STATIC | Opcodes.ACC_FINAL, "SET_CURRENT", "L" + HANDLE + ";", null, null);
        method(writer, Opcodes.ACC_STATIC, "<clinit>", "()V", ThreadSwitchWriter::initialize);
        method(writer, Opcodes.ACC_PUBLIC, "<init>", "()V", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitMethodInsn(Opcodes.INVOKESPECIAL, PARENT, "<init>", "()V", false);
        });
        method(writer, Opcodes.ACC_PUBLIC, "continuation", "(Ljava/lang/Runnable;)Ljava/lang/Object;", code -> {
            code.visitTypeInsn(Opcodes.NEW, CONTINUATION);
            code.visitInsn(Opcodes.DUP);
            code.visitFieldInsn(Opcodes.GETSTATIC, SWITCH, "SCOPE", "L" + SCOPE + ";");
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitMethodInsn(
                    Opcodes.INVOKESPECIAL, CONTINUATION, "<init>", "(L" + SCOPE + ";Ljava/lang/Runnable;)V", false);
        });
        method(writer, Opcodes.ACC_PUBLIC, "run", "(Ljava/lang/Object;)V", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitTypeInsn(Opcodes.CHECKCAST, CONTINUATION);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, CONTINUATION, "run", "()V", false);
        });
        method(writer, Opcodes.ACC_PUBLIC, "isDone", "(Ljava/lang/Object;)Z", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitTypeInsn(Opcodes.CHECKCAST, CONTINUATION);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, CONTINUATION, "isDone", "()Z", false);
        });
        String frames = "()[Ljava/lang/StackTraceElement;";
        method(writer, Opcodes.ACC_PUBLIC, "stack", "(Ljava/lang/Object;)[Ljava/lang/StackTraceElement;", code -> {
            code.visitVarInsn(Opcodes.ALOAD, 1);
            code.visitTypeInsn(Opcodes.CHECKCAST, CONTINUATION);
            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, CONTINUATION, "getStackTrace", frames, false);
        });
        method(writer, Opcodes.ACC_PUBLIC, "suspend", "()V", code -> {
            code.visitFieldInsn(Opcodes.GETSTATIC, SWITCH, "SCOPE", "L" + SCOPE + ";");
            code.visitMethodInsn(Opcodes.INVOKESTATIC, CONTINUATION, "yield", "(L" + SCOPE + ";)Z", false);
            code.visitInsn(Opcodes.POP);
        });
        writeSetCurrent(writer);
        writer.visitEnd();
        return writer.toByteArray();
    }

    /**
     * Without these annotations, compiled code keeps the values of fields over the change of the thread, and runs of one seed differ once in some
     * hundred times. They count in classes of the boot loader only.
     */
    private static void writeSetCurrent(ClassWriter writer) {
        MethodVisitor code = writer.visitMethod(
                Opcodes.ACC_PUBLIC, "setCurrent", "(Ljava/lang/Thread;Ljava/lang/Thread;)V", null, null);
        code.visitAnnotation("Ljdk/internal/vm/annotation/ChangesCurrentThread;", true)
                .visitEnd();
        code.visitAnnotation("Ljdk/internal/vm/annotation/DontInline;", true).visitEnd();
        code.visitCode();
        code.visitFieldInsn(Opcodes.GETSTATIC, SWITCH, "SET_CURRENT", "L" + HANDLE + ";");
        code.visitVarInsn(Opcodes.ALOAD, 1);
        code.visitVarInsn(Opcodes.ALOAD, 2);
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL, HANDLE, "invokeExact", "(Ljava/lang/Thread;Ljava/lang/Thread;)V", false);
        code.visitInsn(Opcodes.RETURN);
        code.visitMaxs(0, 0);
        code.visitEnd();
    }

    private static void initialize(MethodVisitor code) {
        code.visitTypeInsn(Opcodes.NEW, SCOPE);
        code.visitInsn(Opcodes.DUP);
        code.visitLdcInsn("simulation");
        code.visitMethodInsn(Opcodes.INVOKESPECIAL, SCOPE, "<init>", "(Ljava/lang/String;)V", false);
        code.visitFieldInsn(Opcodes.PUTSTATIC, SWITCH, "SCOPE", "L" + SCOPE + ";");
        Type thread = Type.getObjectType("java/lang/Thread");
        code.visitLdcInsn(thread);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/lang/invoke/MethodHandles", "lookup", "()" + LOOKUP, false);
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                "java/lang/invoke/MethodHandles",
                "privateLookupIn",
                "(Ljava/lang/Class;" + LOOKUP + ")" + LOOKUP,
                false);
        code.visitLdcInsn(thread);
        code.visitLdcInsn("setCurrentThread");
        code.visitLdcInsn(Type.getMethodType("(Ljava/lang/Thread;)V"));
        code.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL,
                "java/lang/invoke/MethodHandles$Lookup",
                "findVirtual",
                "(Ljava/lang/Class;Ljava/lang/String;Ljava/lang/invoke/MethodType;)L" + HANDLE + ";",
                false);
        code.visitFieldInsn(Opcodes.PUTSTATIC, SWITCH, "SET_CURRENT", "L" + HANDLE + ";");
    }

    static byte[] parking() {
        String unsafe = "jdk/internal/misc/Unsafe";
        ClassWriter writer = begin(PARKING, "java/lang/Object");
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;
        method(
                writer,
                access,
                "park",
                "(L" + unsafe + ";ZJ)V",
                code -> unlessSimulated(
                        code,
                        () -> {
                            code.visitVarInsn(Opcodes.ILOAD, 1);
                            code.visitVarInsn(Opcodes.LLOAD, 2);
                            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "park", "(ZJ)V", false);
                        },
                        () -> {
                            code.visitVarInsn(Opcodes.ALOAD, 0);
                            code.visitVarInsn(Opcodes.ILOAD, 1);
                            code.visitVarInsn(Opcodes.LLOAD, 2);
                            code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, unsafe, "park", "(ZJ)V", false);
                        }));
        method(
                writer,
                access,
                "unpark",
                "(L" + unsafe + ";Ljava/lang/Object;)V",
                code -> unlessSimulated(
                        code,
                        () -> {
                            code.visitVarInsn(Opcodes.ALOAD, 1);
                            code.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/Thread");
                            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "unpark", "(Ljava/lang/Thread;)V", false);
                        },
                        () -> {
                            code.visitVarInsn(Opcodes.ALOAD, 0);
                            code.visitVarInsn(Opcodes.ALOAD, 1);
                            code.visitMethodInsn(
                                    Opcodes.INVOKEVIRTUAL, unsafe, "unpark", "(Ljava/lang/Object;)V", false);
                        }));
        method(
                writer,
                access,
                "getNanoTimeAdjustment",
                "(J)J",
                code -> unlessSimulated(
                        code,
                        () -> {
                            code.visitVarInsn(Opcodes.LLOAD, 0);
                            code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "nanoAdjustment", "(J)J", false);
                        },
                        () -> {
                            code.visitVarInsn(Opcodes.LLOAD, 0);
                            code.visitMethodInsn(
                                    Opcodes.INVOKESTATIC,
                                    "jdk/internal/misc/VM",
                                    "getNanoTimeAdjustment",
                                    "(J)J",
                                    false);
                        }));
        writer.visitEnd();
        return writer.toByteArray();
    }

    private static void unlessSimulated(MethodVisitor code, Runnable simulated, Runnable usual) {
        Label otherwise = new Label();
        Label end = new Label();
        code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "isSimulated", "()Z", false);
        code.visitJumpInsn(Opcodes.IFEQ, otherwise);
        simulated.run();
        code.visitJumpInsn(Opcodes.GOTO, end);
        code.visitLabel(otherwise);
        usual.run();
        code.visitLabel(end);
    }
}
