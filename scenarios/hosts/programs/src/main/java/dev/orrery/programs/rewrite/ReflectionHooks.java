package dev.orrery.programs.rewrite;

import java.util.List;
import java.util.Set;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A visitor for the JDK's reflection code. It runs moved initializers where the JVM would initialize a class, and hides the changes to reusable classes. */
final class ReflectionHooks extends MethodVisitor {
    /** The classes that this visitor rewrites. */
    static final Set<String> CLASSES = Set.of(
            "java/lang/Class",
            "java/lang/StackFrameInfo",
            "java/lang/invoke/DirectMethodHandle",
            "java/lang/invoke/MethodHandles$Lookup",
            "java/lang/invoke/VarHandles",
            "jdk/internal/reflect/MethodHandleAccessorFactory");

    /** The members on which it relies. */
    static final List<String> MEMBERS = List.of(
            "java/lang/Class.classData",
            "java/lang/invoke/MethodHandles$Lookup.defineClass",
            "java/lang/invoke/MethodHandles$Lookup.defineHiddenClass",
            "jdk/internal/reflect/MethodHandleAccessorFactory.ensureClassInitialized",
            "jdk/internal/reflect/Reflection.filterFields",
            "jdk/internal/reflect/Reflection.filterMethods");

    private static final String HOOKS = "dev/orrery/programs/hook/Reflections";
    private static final String CLASS = "Ljava/lang/Class;";

    private static final String STRING = "Ljava/lang/String;";

    /** The index of the first local variable that the rewritten methods do not use. */
    private static final int SPARE = 16;

    private final boolean definesClass;
    private final boolean definesHiddenClass;
    private final boolean namesMethod;
    private final boolean allocatesForProgram;

    /** @param method the name and the descriptor of the method */
    ReflectionHooks(MethodVisitor next, String method) {
        super(Opcodes.ASM9, next);
        definesClass = method.equals("defineClass([B)" + CLASS);
        allocatesForProgram = method.startsWith("allocateInstance(" + CLASS);
        definesHiddenClass = method.startsWith("defineHiddenClass");
        namesMethod = method.equals("getMethodName()" + STRING);
    }

    private void hook(String name, String descriptor) {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }

    private void initializeTop() {
        super.visitInsn(Opcodes.DUP);
        hook("beforeUse", "(Ljava/lang/Object;)V");
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (definesClass || definesHiddenClass) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            super.visitMethodInsn(
                    Opcodes.INVOKEVIRTUAL, "java/lang/invoke/MethodHandles$Lookup", "lookupClass", "()" + CLASS, false);
            super.visitVarInsn(Opcodes.ALOAD, 1);
            hook(definesClass ? "beforeDefine" : "beforeDefineHidden", "(" + CLASS + "[B)[B");
            super.visitVarInsn(Opcodes.ASTORE, 1);
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.ARETURN && definesClass) {
            super.visitInsn(Opcodes.DUP);
            hook("afterDefine", "(" + CLASS + ")V");
        } else if (opcode == Opcodes.ARETURN && namesMethod) {
            hook("methodName", "(" + STRING + ")" + STRING);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        if (name.equals("ensureClassInitialized") || (allocatesForProgram && name.equals("allocateInstance"))) {
            initializeTop();
        } else if (name.equals("forName0")) {
            for (int i = parameters.length - 1; i > 0; i--) {
                super.visitVarInsn(parameters[i].getOpcode(Opcodes.ISTORE), SPARE + i);
            }
            for (int i = 1; i < parameters.length; i++) {
                super.visitVarInsn(parameters[i].getOpcode(Opcodes.ILOAD), SPARE + i);
            }
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (name.equals("forName0")) {
            super.visitVarInsn(Opcodes.ILOAD, SPARE + 1);
            hook("found", "(" + CLASS + "Z)" + CLASS);
        } else if (name.equals("staticFieldBase")) {
            // The base is the class. A handle for one of its fields would not initialize it in a later boot.
            initializeTop();
        } else if (name.equals("filterFields") || name.equals("filterMethods")) {
            String members = Type.getReturnType(descriptor).getDescriptor();
            hook(name, "(" + members + ")" + members);
        }
    }
}
