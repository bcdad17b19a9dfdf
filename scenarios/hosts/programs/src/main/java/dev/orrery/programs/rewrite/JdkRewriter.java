package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;
import static dev.orrery.programs.rewrite.JdkChanges.HTTP_CLIENT;
import static dev.orrery.programs.rewrite.JdkChanges.MAP;
import static dev.orrery.programs.rewrite.JdkChanges.SALTED;
import static dev.orrery.programs.rewrite.JdkChanges.VIRTUAL_THREADS;
import static dev.orrery.programs.rewrite.JdkChanges.isMonitored;
import static dev.orrery.programs.rewrite.JdkChanges.isRandom;

import dev.orrery.programs.hook.Hooks;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Gives classes of the JDK another behaviour on simulated threads. A method that blocks, or that depends on the machine, begins with a test:
 * if the thread is simulated, a hook of the same name does the work. Nothing changes for other threads.
 */
final class JdkRewriter implements ClassFileTransformer {
    private static final int STATIC_SYNCHRONIZED = Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED;

    /** The static fields of pools that all code of a process shares. */
    private static final Set<String> POOLS = Set.of("common", "ASYNC_POOL");

    /** The methods of concurrent maps that change them without a function. */
    static final Set<String> CHANGES = Set.of(
            "putVal(Ljava/lang/Object;Ljava/lang/Object;Z)Ljava/lang/Object;",
            "replaceNode(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;",
            "clear()V");

    /** The names of all hooks, with their descriptors. */
    private static final Set<String> HOOK_METHODS = Arrays.stream(Hooks.class.getMethods())
            .map(hook -> hook.getName() + Type.getMethodDescriptor(hook))
            .collect(Collectors.toSet());

    /** Loads all classes that a rewriting needs. */
    static void warmUp() throws IOException, ClassNotFoundException {
        NativeCalls.find();
        // A class that is not rewritten evaluates all conditions, which loads their classes.
        isRewritten(Void.class.getModule(), "java/lang/Void");
        try (InputStream in = Objects.requireNonNull(Thread.class.getResourceAsStream("Thread.class"))) {
            rewrite("java/lang/Thread", in.readAllBytes());
        }
    }

    @Override
    public byte @Nullable [] transform(
            Module module,
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> redefined,
            ProtectionDomain domain,
            byte[] bytes) {
        try {
            return isRewritten(module, name) ? rewrite(name, bytes) : null;
        } catch (RuntimeException failed) {
            return rejected(name, failed);
        }
    }

    /** Returns a class file that the JVM rejects. It would ignore an exception, and load the original class. */
    static byte[] rejected(@Nullable String name, RuntimeException failed) {
        System.err.println("orrery: cannot rewrite the class " + name + ": " + failed);
        return new byte[1];
    }

    /** Returns whether a hook has the parameters of a method. */
    static boolean hasHook(String owner, int access, String method, String descriptor) {
        String hook = JdkChanges.hooks(owner).getOrDefault(method, "");
        return HOOK_METHODS.contains(hook + Replacement.hookDescriptor(owner, access, descriptor));
    }

    static boolean isRewritten(Module module, String name) {
        return module.isNamed()
                && (module.getName().startsWith("java.") || module.getName().startsWith("jdk."))
                && JdkChanges.isRewritten(name);
    }

    private static byte[] rewrite(String name, byte[] bytes) {
        ClassReader reader = new ClassReader(bytes);
        boolean hasNative = NativeCalls.isRewritten(name);
        ClassWriter writer = hasNative ? NativeCalls.writer(name) : new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        Map<String, String> hooks = JdkChanges.hooks(name);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String method, String descriptor, String signature, String[] exceptions) {
                        MethodVisitor plain = super.visitMethod(access, method, descriptor, signature, exceptions);
                        if (method.equals("<clinit>")) {
                            // A static initializer stays as it is: it runs once in the real process, on any simulated
                            // thread.
                            return plain;
                        }
                        if (ReflectionHooks.CLASSES.contains(name)) {
                            return new ReflectionHooks(plain, method + descriptor);
                        }
                        if (name.equals("sun/misc/Unsafe")) {
                            plain = new ReflectionHooks(plain, method + descriptor);
                        }
                        if (name.equals(JdkChanges.LINKER)) {
                            return method.equals(JdkChanges.DOWNCALL) ? new Downcall(plain) : plain;
                        }
                        if (hasNative) {
                            plain = new NativeCalls(plain);
                        }
                        // Class loading measures its time, and happens once in a process.
                        MethodVisitor next =
                                name.equals("java/lang/ClassLoader") ? plain : new PoolsAndParking(plain, name, false);
                        if (name.equals(VIRTUAL_THREADS) && method.equals("newVirtualThread")) {
                            return new VirtualThreads(next);
                        }
                        if (name.equals(HTTP_CLIENT + "HttpClientFacade") && method.equals("<init>")) {
                            return new KeptObject(next);
                        }
                        if (name.equals("java/lang/ClassLoader") && method.equals("<init>")) {
                            // This is how the machine knows the loaders that its program has created.
                            return new KeptObject(next);
                        }
                        if (JdkChanges.STORES_FAILURE.contains(name + "." + method)) {
                            return new BeforeFailure(next, access);
                        }
                        String advice = JdkChanges.advice(name, method);
                        if (advice != null) {
                            return new Refusal(next, advice);
                        }
                        Replacement replacement =
                                new Replacement(next, name, access, descriptor, hooks.getOrDefault(method, ""));
                        if (replacement.hasHook()) {
                            return replacement;
                        }
                        if (name.equals(MAP) && CHANGES.contains(method + descriptor)) {
                            return new BeforeChange(next, descriptor);
                        }
                        if (isMonitored(name) && (access & STATIC_SYNCHRONIZED) != STATIC_SYNCHRONIZED) {
                            MethodVisitor monitored = new MonitoredMethod(
                                    plain,
                                    name,
                                    access,
                                    method,
                                    descriptor,
                                    code -> new PoolsAndParking(code, name, true),
                                    code -> new PoolsAndParking(code, name, false));
                            // The HTTP server discards the errors of its handlers.
                            return name.startsWith("sun/net/httpserver/")
                                    ? new CaughtErrors(monitored, access, method, descriptor)
                                    : monitored;
                        }
                        return next;
                    }
                },
                hasNative ? ClassReader.SKIP_FRAMES : 0);
        return writer.toByteArray();
    }

    /** Begins a method with the question whether the thread is simulated. */
    private abstract static class Question extends MethodVisitor {
        Question(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            Label usual = new Label();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "isSimulated", "()Z", false);
            super.visitJumpInsn(Opcodes.IFEQ, usual);
            visitSimulated();
            super.visitLabel(usual);
            super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            // The method may itself begin with a frame, and two cannot be in one place.
            super.visitInsn(Opcodes.NOP);
        }

        /** Writes the code for simulated threads, which ends the method. */
        abstract void visitSimulated();
    }

    /** Refuses to execute a method, with what to use instead. */
    private static final class Refusal extends Question {
        private final String advice;

        Refusal(MethodVisitor next, String advice) {
            super(next);
            this.advice = advice;
        }

        @Override
        void visitSimulated() {
            super.visitLdcInsn(advice);
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, HOOKS, "refusal", "(Ljava/lang/String;)Ljava/lang/RuntimeException;", false);
            super.visitInsn(Opcodes.ATHROW);
        }
    }

    /** Calls a hook instead of a method. */
    private static final class Replacement extends Question {
        private final String hook;
        private final String hookDescriptor;
        private final boolean isStatic;
        private final String descriptor;

        /** @param hook the name of the hook; empty if there is none */
        Replacement(MethodVisitor next, String owner, int access, String descriptor, String hook) {
            super(next);
            this.hook = hook;
            this.descriptor = descriptor;
            isStatic = (access & Opcodes.ACC_STATIC) != 0;
            hookDescriptor = hookDescriptor(owner, access, descriptor);
        }

        static String hookDescriptor(String owner, int access, String descriptor) {
            boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
            return Arrays.stream(Type.getArgumentTypes(descriptor))
                            .map(Replacement::type)
                            .collect(
                                    Collectors.joining("", isStatic ? "(" : "(" + type(Type.getObjectType(owner)), ")"))
                    + type(Type.getReturnType(descriptor));
        }

        /** Returns whether there is a hook with the parameters of the method. */
        boolean hasHook() {
            return HOOK_METHODS.contains(hook + hookDescriptor);
        }

        @Override
        void visitSimulated() {
            int local = 0;
            if (!isStatic) {
                super.visitVarInsn(Opcodes.ALOAD, local++);
            }
            for (Type type : Type.getArgumentTypes(descriptor)) {
                super.visitVarInsn(type.getOpcode(Opcodes.ILOAD), local);
                local += type.getSize();
            }
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, hookDescriptor, false);
            Type result = Type.getReturnType(descriptor);
            if (!type(result).equals(result.getDescriptor())) {
                super.visitTypeInsn(Opcodes.CHECKCAST, result.getInternalName());
            }
            super.visitInsn(result.getOpcode(Opcodes.IRETURN));
        }

        /** Returns the type of a hook's parameter, which cannot name the JDK's internal classes. */
        private static String type(Type type) {
            String text = type.getDescriptor();
            return text.startsWith("Ljdk/internal/")
                            || text.startsWith("Lsun/management/")
                            || text.startsWith("Lcom/sun/management/")
                            || text.startsWith("Lsun/misc/")
                            || text.startsWith("Lsun/nio/")
                            || text.startsWith("Lsun/security/")
                            || text.startsWith("Ljava/lang/ProcessHandleImpl")
                    ? "Ljava/lang/Object;"
                    : text;
        }
    }

    /** Guards the handle for a native call that a method returns. */
    private static final class Downcall extends MethodVisitor {
        private static final String HANDLE = "Ljava/lang/invoke/MethodHandle;";

        Downcall(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.ARETURN) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "downcall", "(" + HANDLE + ")" + HANDLE, false);
            }
            super.visitInsn(opcode);
        }
    }

    /** Keeps a new object until its node ends, since the JDK ends the threads of an HTTP client when its garbage is collected. */
    private static final class KeptObject extends MethodVisitor {
        KeptObject(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN) {
                super.visitVarInsn(Opcodes.ALOAD, 0);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "keep", "(Ljava/lang/Object;)V", false);
            }
            super.visitInsn(opcode);
        }
    }

    /** Replaces the common pool, the seeds that generators count for the whole process, and the parking of pools, which do not use {@code LockSupport}. */
    private static final class PoolsAndParking extends MonitorHooks {
        private static final String FRAME = "java/lang/StackTraceElement";
        private static final String FRAMES = "[L" + FRAME + ";";

        private final boolean isOfRandom;
        /** Whether it is a stream on a channel, which would lock out a writer while it reads. The JDK has others for its own sockets. */
        private final boolean isWithoutMonitors;

        PoolsAndParking(MethodVisitor next, String owner, boolean isSimulated) {
            super(next, isSimulated);
            isOfRandom = isRandom(owner);
            isWithoutMonitors = isSimulated && owner.startsWith("sun/nio/ch/Channel");
        }

        @Override
        public void visitInsn(int opcode) {
            boolean isMonitor = opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT;
            super.visitInsn(isMonitor && isWithoutMonitors ? Opcodes.POP : opcode);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (opcode == Opcodes.GETSTATIC && owner.equals(SALTED) && name.equals("SALT32L")) {
                super.visitInsn(Opcodes.LCONST_0);
                return;
            }
            if (opcode == Opcodes.GETSTATIC && owner.equals(SALTED) && name.equals("REVERSE")) {
                super.visitInsn(Opcodes.ICONST_0);
                return;
            }
            super.visitFieldInsn(opcode, owner, name, descriptor);
            if (opcode == Opcodes.GETFIELD && name.equals("userDir")) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, HOOKS, "workingFolder", "(Ljava/lang/String;)Ljava/lang/String;", false);
            }
            if (opcode == Opcodes.GETSTATIC && name.equals("NCPU")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "processors", "(I)I", false);
            }
            if (opcode == Opcodes.GETSTATIC
                    && (owner.startsWith("java/util/concurrent/") || owner.startsWith(HTTP_CLIENT))
                    && POOLS.contains(name)) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, HOOKS, "commonPool", "(Ljava/lang/Object;)Ljava/lang/Object;", false);
                super.visitTypeInsn(Opcodes.CHECKCAST, Type.getType(descriptor).getInternalName());
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.equals("jdk/internal/misc/Unsafe") && name.equals("park")) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, ThreadSwitchWriter.PARKING, "park", "(L" + owner + ";ZJ)V", false);
            } else if (owner.equals("jdk/internal/misc/Unsafe") && name.equals("unpark")) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        ThreadSwitchWriter.PARKING,
                        "unpark",
                        "(L" + owner + ";Ljava/lang/Object;)V",
                        false);
            } else if (isOfRandom
                    && owner.equals("java/util/concurrent/atomic/AtomicLong")
                    && name.equals("getAndAdd")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "nextSeed", "(L" + owner + ";J)J", false);
            } else if (owner.equals("jdk/internal/misc/VM") && name.equals("getNanoTimeAdjustment")) {
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, ThreadSwitchWriter.PARKING, "getNanoTimeAdjustment", descriptor, false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
            if (owner.equals(FRAME) && name.equals("of") && descriptor.endsWith(FRAMES)) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "ofProgram", "(" + FRAMES + ")" + FRAMES, false);
            }
        }
    }

    /** Waits, before a key of a map is changed, for another thread that computes its value. */
    private static final class BeforeChange extends MethodVisitor {
        private final boolean hasKey;

        BeforeChange(MethodVisitor next, String descriptor) {
            super(Opcodes.ASM9, next);
            hasKey = !descriptor.startsWith("()");
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitVarInsn(Opcodes.ALOAD, 0);
            if (hasKey) {
                super.visitVarInsn(Opcodes.ALOAD, 1);
            } else {
                super.visitInsn(Opcodes.ACONST_NULL);
            }
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, HOOKS, "beforeChange", "(Ljava/util/Map;Ljava/lang/Object;)V", false);
        }
    }

    /** Shows the exception of a task to the machine before its future stores it. */
    private static final class BeforeFailure extends MethodVisitor {
        private final int variable;

        BeforeFailure(MethodVisitor next, int access) {
            super(Opcodes.ASM9, next);
            variable = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitVarInsn(Opcodes.ALOAD, variable);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "taskFailed", "(Ljava/lang/Throwable;)V", false);
        }
    }

    /** Creates virtual threads on platform threads, as the JDK does on machines without continuations. */
    private static final class VirtualThreads extends Question {
        private static final String BOUND = VIRTUAL_THREADS + "$BoundVirtualThread";

        VirtualThreads(MethodVisitor next) {
            super(next);
        }

        @Override
        void visitSimulated() {
            super.visitTypeInsn(Opcodes.NEW, BOUND);
            super.visitInsn(Opcodes.DUP);
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitVarInsn(Opcodes.ILOAD, 2);
            super.visitVarInsn(Opcodes.ALOAD, 3);
            super.visitMethodInsn(
                    Opcodes.INVOKESPECIAL, BOUND, "<init>", "(Ljava/lang/String;ILjava/lang/Runnable;)V", false);
            super.visitInsn(Opcodes.ARETURN);
        }
    }
}
