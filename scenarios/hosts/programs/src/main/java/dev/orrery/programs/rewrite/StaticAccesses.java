package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.ClassState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/**
 * A visitor that accesses the static fields of other classes through added methods, which first run a moved initializer. A call is as long as the
 * instruction that it replaces, so no method becomes too large. In a reusable class, it also lets each boot link the switches on enum constants.
 */
final class StaticAccesses extends ClassVisitor {
    private static final String HOOKS = "dev/orrery/programs/hook/StaticFields";
    private static final String FIELD = "Ljava/lang/Class;Ljava/lang/String;";
    private static final Handle LINK_SWITCH = new Handle(
            Opcodes.H_INVOKESTATIC,
            "dev/orrery/programs/hook/ReusedClasses",
            "linkSwitch",
            "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;"
                    + "Ljava/lang/invoke/MethodHandle;[Ljava/lang/Object;)Ljava/lang/invoke/CallSite;",
            false);
    private static final int ADDED = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

    private final boolean isReusable;
    private final Set<String> declared = new HashSet<>();
    private final List<Access> accesses = new ArrayList<>();
    private String self = "";
    private boolean isInterface;
    private boolean canAddMethods;

    private record Access(int opcode, String owner, String name, String type) {
        String descriptor() {
            return opcode == Opcodes.GETSTATIC ? "()" + type : "(" + type + ")V";
        }
    }

    StaticAccesses(ClassVisitor next, boolean isReusable) {
        super(Opcodes.ASM9, next);
        this.isReusable = isReusable;
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        self = name;
        isInterface = (access & Opcodes.ACC_INTERFACE) != 0;
        boolean isTooOld = isInterface && (version & 0xFFFF) < Opcodes.V1_8;
        canAddMethods = !isTooOld || isReusable;
        super.visit(isTooOld && isReusable ? Opcodes.V1_8 : version, access, name, signature, parent, interfaces);
    }

    @Override
    public FieldVisitor visitField(
            int access, String name, String descriptor, String signature, @Nullable Object constant) {
        if (!(isInterface && isReusable && constant == null)) {
            declared.add(name);
        }
        return super.visitField(access, name, descriptor, signature, constant);
    }

    @Override
    public MethodVisitor visitMethod(int access, String method, String type, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, method, type, signature, exceptions);
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... labels) {
                if (isReusable && ReusableClass.isSwitchOnEnum(bootstrap, labels)) {
                    Object[] all = Stream.concat(Stream.of(bootstrap), Stream.of(labels))
                            .toArray();
                    super.visitInvokeDynamicInsn(name, descriptor, LINK_SWITCH, all);
                } else {
                    super.visitInvokeDynamicInsn(name, descriptor, bootstrap, labels);
                }
            }

            @Override
            public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
                if ((opcode != Opcodes.GETSTATIC && opcode != Opcodes.PUTSTATIC)
                        || !ClassUses.isOutsideJdk(owner)
                        || (owner.equals(self) && declared.contains(name))) {
                    super.visitFieldInsn(opcode, owner, name, descriptor);
                } else if (canAddMethods) {
                    Access field = new Access(opcode, owner, name, descriptor);
                    if (!accesses.contains(field)) {
                        accesses.add(field);
                    }
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, self, name(field), field.descriptor(), isInterface);
                } else {
                    callHook(next, "beforeAccess", "(" + FIELD + ")Z", owner, name);
                    super.visitInsn(Opcodes.POP);
                    super.visitFieldInsn(opcode, owner, name, descriptor);
                }
            }
        };
    }

    private String name(Access access) {
        return ClassState.ADDED + accesses.indexOf(access) + "$" + access.name.replaceAll("[<>]", "");
    }

    private static void callHook(MethodVisitor code, String hook, String descriptor, String owner, String field) {
        code.visitLdcInsn(Type.getObjectType(owner));
        code.visitLdcInsn(field);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOKS, hook, descriptor, false);
    }

    @Override
    public void visitEnd() {
        for (Access access : accesses) {
            MethodVisitor plain = super.visitMethod(ADDED, name(access), access.descriptor(), null, null);
            GeneratorAdapter code = new GeneratorAdapter(plain, ADDED, name(access), access.descriptor());
            Type type = Type.getType(access.type);
            boolean reads = access.opcode == Opcodes.GETSTATIC;
            Label usual = new Label();
            code.visitCode();
            callHook(code, "beforeAccess", "(" + FIELD + ")Z", access.owner, access.name);
            code.visitJumpInsn(Opcodes.IFEQ, usual);
            if (reads) {
                callHook(code, "read", "(" + FIELD + ")Ljava/lang/Object;", access.owner, access.name);
                code.unbox(type);
            } else {
                code.loadArg(0);
                code.valueOf(type);
                callHook(code, "write", "(Ljava/lang/Object;" + FIELD + ")V", access.owner, access.name);
            }
            code.returnValue();
            code.visitLabel(usual);
            plain.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
            code.loadArgs();
            code.visitFieldInsn(access.opcode, access.owner, access.name, access.type);
            code.returnValue();
            code.endMethod();
        }
        super.visitEnd();
    }
}
