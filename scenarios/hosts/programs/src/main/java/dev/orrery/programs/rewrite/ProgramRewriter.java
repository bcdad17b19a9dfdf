package dev.orrery.programs.rewrite;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Rewrites the classes of a program, so that its monitors are those of simulated threads.
 */
final class ProgramRewriter {
    private static final String MAP_CALLS = "dev/orrery/programs/hook/MapCalls";
    private static final String WITH_QUEUE = "(Ljava/lang/Object;Ljava/lang/ref/ReferenceQueue;)V";
    private static final String FILE = "java/io/RandomAccessFile";
    private static final String FILE_POINTER = "getFilePointer";

    private static final Set<String> MAPS =
            Set.of("java/util/Map", "java/util/concurrent/ConcurrentMap", "java/util/concurrent/ConcurrentHashMap");

    /** The methods of maps that call a function. */
    private static final Set<String> COMPUTATIONS = Set.of(
            "computeIfAbsent(Ljava/lang/Object;Ljava/util/function/Function;)Ljava/lang/Object;",
            "computeIfPresent(Ljava/lang/Object;Ljava/util/function/BiFunction;)Ljava/lang/Object;",
            "compute(Ljava/lang/Object;Ljava/util/function/BiFunction;)Ljava/lang/Object;",
            "merge(Ljava/lang/Object;Ljava/lang/Object;Ljava/util/function/BiFunction;)Ljava/lang/Object;");

    private ProgramRewriter() {}

    /**
     * Returns a rewritten class file.
     *
     * @param isFine whether threads may also change between any two accesses to fields
     * @param isReusable whether the class can be initialized again
     */
    static byte[] rewrite(byte[] bytes, boolean isFine, boolean isReusable) {
        try {
            return rewrite(bytes, isFine, isReusable, /* hasGuards= */ true);
        } catch (MethodTooLargeException generated) {
            return rewrite(bytes, isFine, isReusable, /* hasGuards= */ false);
        }
    }

    private static byte[] rewrite(byte[] bytes, boolean isFine, boolean isReusable, boolean hasGuards) {
        ClassReader reader = new ClassReader(bytes);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor last = isReusable ? new MovedInitializer(writer, reader, /* isReusable= */ true) : writer;
        ClassVisitor guards = new WaitingInitializers(
                new StaticAccesses(last, isReusable), hasGuards, /* guardsCalls= */ !isReusable);
        reader.accept(new Monitors(guards, isFine), 0);
        return writer.toByteArray();
    }

    private static final class Monitors extends ClassVisitor {
        private final boolean isFine;
        private String owner = "";
        /** Whether the class inherits a native method that no hook could replace in a call through this class or an interface. */
        private boolean inheritsFilePointer;

        Monitors(ClassVisitor next, boolean isFine) {
            super(Opcodes.ASM9, next);
            this.isFine = isFine;
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            owner = name;
            inheritsFilePointer = FILE.equals(parent);
            // Older classes, such as those of slf4j 1.7, cannot have the frames of the code that is added.
            super.visit(
                    (version & 0xFFFF) < Opcodes.V1_6 ? Opcodes.V1_6 : version,
                    access,
                    name,
                    signature,
                    parent,
                    interfaces);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, @Nullable String signature, String[] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            inheritsFilePointer &= !(name.equals(FILE_POINTER) && descriptor.equals("()J"));
            MethodVisitor monitors = (access & Opcodes.ACC_SYNCHRONIZED) == 0
                    ? new MonitorCalls(next, isFine)
                    : new MonitoredMethod(
                            next, owner, access, name, descriptor, code -> new MonitorCalls(code, isFine), null);
            // An assertion library catches errors to examine them, as in assertThatThrownBy.
            return ProgramLoader.isAsserting(owner.replace('/', '.'))
                    ? monitors
                    : new CaughtErrors(monitors, access, name, descriptor);
        }

        @Override
        public void visitEnd() {
            if (inheritsFilePointer) {
                MethodVisitor code = visitMethod(
                        Opcodes.ACC_PUBLIC | Opcodes.ACC_SYNTHETIC, FILE_POINTER, "()J", null, new String[0]);
                code.visitCode();
                code.visitVarInsn(Opcodes.ALOAD, 0);
                code.visitMethodInsn(Opcodes.INVOKESPECIAL, FILE, FILE_POINTER, "()J", false);
                code.visitInsn(Opcodes.LRETURN);
                code.visitMaxs(0, 0);
                code.visitEnd();
            }
            super.visitEnd();
        }
    }

    private static final class MonitorCalls extends MonitorHooks {
        private final boolean isFine;
        /** The number of stores before each place that was visited. */
        private final Map<Label, Integer> visited = new HashMap<>();

        private int stores;

        MonitorCalls(MethodVisitor next, boolean isFine) {
            super(next, true);
            this.isFine = isFine;
        }

        @Override
        public void visitLabel(Label label) {
            visited.put(label, stores);
            super.visitLabel(label);
        }

        /** Lets other threads run in a loop that stores nothing, since it waits for one of them. */
        @Override
        public void visitJumpInsn(int opcode, Label label) {
            if (visited.getOrDefault(label, -1) == stores) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "onLoop", "()V", false);
            }
            super.visitJumpInsn(opcode, label);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            stores += opcode >= Opcodes.ISTORE ? 1 : 0;
            super.visitVarInsn(opcode, variable);
        }

        @Override
        public void visitIincInsn(int variable, int increment) {
            stores++;
            super.visitIincInsn(variable, increment);
        }

        @Override
        public void visitInsn(int opcode) {
            boolean isArrayStore = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
            stores += isArrayStore ? 1 : 0;
            mayPause(isArrayStore);
            super.visitInsn(opcode);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            stores += opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC ? 1 : 0;
            mayPause(/* isShared= */ true);
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.startsWith("java/lang/ref/") && name.equals("<init>") && descriptor.equals(WITH_QUEUE)) {
                super.visitInsn(Opcodes.DUP2);
                super.visitInsn(Opcodes.POP);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "keepReferent", "(Ljava/lang/Object;)V", false);
            }
            // Collections, atomic variables and locks.
            mayPause(owner.startsWith("java/util/")
                    && (opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE));
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void mayPause(boolean isShared) {
            if (isFine && isShared) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "mayPause", "()V", false);
            }
        }

        @Override
        Call replace(Call call) {
            String owner = call.owner();
            String name = call.name();
            if (COMPUTATIONS.contains(name + call.descriptor())
                    && MAPS.contains(owner)
                    && call.opcode() != Opcodes.INVOKESPECIAL) {
                return call.to(MAP_CALLS, name, "java/util/Map");
            }
            return super.replace(call);
        }
    }
}
