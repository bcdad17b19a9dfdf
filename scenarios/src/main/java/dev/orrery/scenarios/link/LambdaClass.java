package dev.orrery.scenarios.link;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;

import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.commons.Method;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** The class of a lambda or a method reference, as {@link java.lang.invoke.LambdaMetafactory} would create it at run time. */
final class LambdaClass {
    /** The name of the static method that returns an instance. */
    static final String FACTORY = "of";

    /** The name of the field with the instance of a lambda that captures nothing. */
    private static final String ONLY = "ONLY";

    private static final Type OBJECT = Type.getType(Object.class);

    private LambdaClass() {}

    /** Returns a class with a field for each captured value, and a factory that takes these as the call site does. */
    static ClassNode of(String name, InvokeDynamicInsnNode site) {
        ClassNode lambda = new ClassNode();
        Type self = Type.getObjectType(name);
        Type[] captured = Type.getArgumentTypes(site.desc);
        Type face = Type.getReturnType(site.desc);
        lambda.visit(Opcodes.V17, ACC_FINAL | ACC_SYNTHETIC, name, null, OBJECT.getInternalName(), new String[] {
            face.getInternalName()
        });

        Method constructor = new Method("<init>", Type.VOID_TYPE, captured);
        GeneratorAdapter code = new GeneratorAdapter(ACC_PRIVATE, constructor, null, null, lambda);
        code.loadThis();
        code.invokeConstructor(OBJECT, Method.getMethod("void <init>()"));
        for (int i = 0; i < captured.length; i++) {
            lambda.visitField(ACC_PRIVATE | ACC_FINAL, "arg" + i, captured[i].getDescriptor(), null, null);
            code.loadThis();
            code.loadArg(i);
            code.putField(self, "arg" + i, captured[i]);
        }
        code.returnValue();

        code = new GeneratorAdapter(ACC_STATIC, new Method(FACTORY, site.desc), null, null, lambda);
        if (captured.length == 0) {
            lambda.visitField(ACC_PRIVATE | ACC_STATIC | ACC_FINAL, ONLY, face.getDescriptor(), null, null);
            code.getStatic(self, ONLY, face);
            code.returnValue();
            code = new GeneratorAdapter(ACC_STATIC, Method.getMethod("void <clinit>()"), null, null, lambda);
        }
        code.newInstance(self);
        code.dup();
        code.loadArgs();
        code.invokeConstructor(self, constructor);
        if (captured.length == 0) {
            code.putStatic(self, ONLY, face);
        }
        code.returnValue();

        forward(lambda, site);
        return lambda;
    }

    /** Defines the method of the interface, which calls the body with the captured values and its own arguments. */
    private static void forward(ClassNode lambda, InvokeDynamicInsnNode site) {
        Type erased = (Type) site.bsmArgs[0];
        Handle body = (Handle) site.bsmArgs[1];
        Type declared = (Type) site.bsmArgs[2];
        Type owner = Type.getObjectType(body.getOwner());
        boolean creates = body.getTag() == Opcodes.H_NEWINVOKESPECIAL;
        boolean hasReceiver = !creates && body.getTag() != Opcodes.H_INVOKESTATIC;
        Type[] wanted =
                Type.getArgumentTypes(hasReceiver ? "(" + owner + body.getDesc().substring(1) : body.getDesc());
        Type[] captured = Type.getArgumentTypes(site.desc);

        GeneratorAdapter code =
                new GeneratorAdapter(ACC_PUBLIC, new Method(site.name, erased.getDescriptor()), null, null, lambda);
        if (creates) {
            code.newInstance(owner);
            code.dup();
        }
        for (int i = 0; i < captured.length; i++) {
            code.loadThis();
            code.getField(Type.getObjectType(lambda.name), "arg" + i, captured[i]);
        }
        for (int i = 0; i < erased.getArgumentCount(); i++) {
            code.loadArg(i);
            convert(code, erased.getArgumentTypes()[i], declared.getArgumentTypes()[i]);
            convert(code, declared.getArgumentTypes()[i], wanted[captured.length + i]);
        }
        code.visitMethodInsn(opcode(body), body.getOwner(), body.getName(), body.getDesc(), body.isInterface());
        if (erased.getReturnType().getSort() != Type.VOID) {
            convert(code, creates ? owner : Type.getReturnType(body.getDesc()), erased.getReturnType());
        }
        code.returnValue();
    }

    private static int opcode(Handle body) {
        return switch (body.getTag()) {
            case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            default -> body.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
        };
    }

    private static void convert(GeneratorAdapter code, Type from, Type to) {
        if (from.equals(to)) {
            return;
        }
        if (isPrimitive(from) && isPrimitive(to)) {
            code.cast(from, to);
        } else if (isPrimitive(from)) {
            code.valueOf(from);
        } else if (isPrimitive(to)) {
            // A Character is not a Number, but may be widened to one.
            Type unboxed = from.equals(Type.getType(Character.class)) ? Type.CHAR_TYPE : to;
            code.unbox(unboxed);
            code.cast(unboxed, to);
        } else {
            code.checkCast(to);
        }
    }

    static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }
}
