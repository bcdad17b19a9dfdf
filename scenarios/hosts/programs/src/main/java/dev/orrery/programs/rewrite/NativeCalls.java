package dev.orrery.programs.rewrite;

import static dev.orrery.programs.rewrite.HookCalls.HOOKS;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Lets the simulation answer calls of the JDK's native methods for files and about the process, if the thread is simulated and the file is not a real
 * one.
 */
final class NativeCalls extends MethodVisitor {
    private static final List<String> OF_FILES = List.of(
            "java/io/FileDescriptor",
            "java/io/FileInputStream",
            "java/io/FileOutputStream",
            "java/io/RandomAccessFile",
            "java/io/UnixFileSystem",
            "sun/nio/ch/FileDispatcherImpl",
            "sun/nio/ch/FileKey",
            "sun/nio/ch/UnixDispatcher",
            "sun/nio/ch/UnixFileDispatcherImpl",
            "sun/nio/fs/LinuxNativeDispatcher",
            "sun/nio/fs/LinuxWatchService",
            "sun/nio/fs/UnixFileSystem",
            "sun/nio/fs/UnixNativeDispatcher");

    private static final List<String> OF_PROCESS = List.of(
            "com/sun/management/internal/OperatingSystemImpl",
            "java/lang/ProcessHandleImpl",
            "java/lang/ProcessHandleImpl$Info",
            "jdk/internal/misc/Signal",
            "sun/management/GarbageCollectorImpl",
            "sun/management/MemoryImpl",
            "sun/management/MemoryPoolImpl",
            "sun/management/ThreadImpl",
            "sun/management/VMManagementImpl");

    /** The prefixes of the names of other classes that call these methods. */
    private static final List<String> CALLERS = List.of("sun/management/", "sun/nio/fs/Linux", "sun/nio/fs/Unix");

    /** For each call of a native method: its hook, and the method's class and name. */
    private static final Map<String, String> NATIVE = new HashMap<>();

    /** A local variable that no method of these classes uses. */
    private static final int FIRST_LOCAL = 64;

    NativeCalls(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static boolean isRewritten(String name) {
        return isAnswered(name) || CALLERS.stream().anyMatch(name::startsWith);
    }

    /** Returns whether the simulation answers the native methods of a class. */
    static boolean isAnswered(String name) {
        return OF_FILES.contains(name) || OF_PROCESS.contains(name);
    }

    /** Finds the native methods of this JDK. */
    static void find() throws ClassNotFoundException {
        for (String owner : OF_FILES) {
            find(owner, "callSystem ");
        }
        for (String owner : OF_PROCESS) {
            find(owner, "callProcess ");
        }
    }

    private static void find(String owner, String hook) throws ClassNotFoundException {
        Class<?> first = Class.forName(owner.replace('/', '.'), false, null);
        // Calls may name a class that inherits the method, or an interface.
        for (Class<?> type = first; type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (Modifier.isNative(method.getModifiers()) && type != Object.class) {
                    String name = "." + method.getName() + Type.getMethodDescriptor(method);
                    String called = hook + type.getSimpleName() + "." + method.getName();
                    NATIVE.putIfAbsent(owner + name, called);
                    for (Class<?> each : type.getInterfaces()) {
                        NATIVE.putIfAbsent(Type.getInternalName(each) + name, called);
                    }
                }
            }
        }
    }

    /** Returns a writer that computes stack map frames, since the rewriting adds branches. */
    static ClassWriter writer(String name) {
        return new ClassWriter(ClassWriter.COMPUTE_FRAMES) {
            @Override
            protected String getCommonSuperClass(String one, String other) {
                // This class may be about to be loaded.
                return one.equals(name) || other.equals(name)
                        ? "java/lang/Object"
                        : super.getCommonSuperClass(one, other);
            }
        };
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        String called = NATIVE.get(owner + "." + name + descriptor);
        if (called == null) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            return;
        }
        List<Type> types = new ArrayList<>(List.of(Type.getArgumentTypes(descriptor)));
        if (opcode != Opcodes.INVOKESTATIC) {
            types.add(0, Type.getObjectType(owner));
        }
        // Every second variable, since some values take two.
        for (int i = types.size() - 1; i >= 0; i--) {
            super.visitVarInsn(types.get(i).getOpcode(Opcodes.ISTORE), FIRST_LOCAL + 2 * i);
        }
        int result = FIRST_LOCAL + 2 * types.size();
        Label usual = new Label();
        Label end = new Label();
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, "isSimulated", "()Z", false);
        super.visitJumpInsn(Opcodes.IFEQ, usual);
        String[] hookAndMethod = called.split(" ", -1);
        super.visitLdcInsn(hookAndMethod[1]);
        super.visitIntInsn(Opcodes.BIPUSH, types.size());
        super.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        for (int i = 0; i < types.size(); i++) {
            super.visitInsn(Opcodes.DUP);
            super.visitIntInsn(Opcodes.BIPUSH, i);
            super.visitVarInsn(types.get(i).getOpcode(Opcodes.ILOAD), FIRST_LOCAL + 2 * i);
            box(types.get(i));
            super.visitInsn(Opcodes.AASTORE);
        }
        super.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                HOOKS,
                hookAndMethod[0],
                "(Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/Object;",
                false);
        super.visitVarInsn(Opcodes.ASTORE, result);
        super.visitVarInsn(Opcodes.ALOAD, result);
        super.visitFieldInsn(Opcodes.GETSTATIC, HOOKS, "USUAL", "Ljava/lang/Object;");
        super.visitJumpInsn(Opcodes.IF_ACMPEQ, usual);
        unbox(Type.getReturnType(descriptor), result);
        super.visitJumpInsn(Opcodes.GOTO, end);
        super.visitLabel(usual);
        for (int i = 0; i < types.size(); i++) {
            super.visitVarInsn(types.get(i).getOpcode(Opcodes.ILOAD), FIRST_LOCAL + 2 * i);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        super.visitLabel(end);
    }

    private static String wrapper(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> "java/lang/Boolean";
            case Type.DOUBLE -> "java/lang/Double";
            case Type.INT -> "java/lang/Integer";
            case Type.LONG -> "java/lang/Long";
            default -> "";
        };
    }

    private void box(Type type) {
        String wrapper = wrapper(type);
        if (!wrapper.isEmpty()) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, wrapper, "valueOf", "(" + type.getDescriptor() + ")L" + wrapper + ";", false);
        }
    }

    private void unbox(Type type, int local) {
        if (type.getSort() == Type.VOID) {
            return;
        }
        super.visitVarInsn(Opcodes.ALOAD, local);
        boolean isPrimitive = !wrapper(type).isEmpty();
        String wrapper = !isPrimitive
                ? type.getInternalName()
                : type.getSort() == Type.BOOLEAN ? "java/lang/Boolean" : "java/lang/Number";
        super.visitTypeInsn(Opcodes.CHECKCAST, wrapper);
        if (isPrimitive) {
            super.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, wrapper, type.getClassName() + "Value", "()" + type.getDescriptor(), false);
        }
    }
}
