package dev.orrery.programs.rewrite;

import dev.orrery.programs.hook.Statics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** A scan of a class file that finds its static state, and decides whether all of that state can be reset. */
final class ReusableClass extends ClassVisitor {
    private static final int METHOD_HANDLE_TAG = 15;
    private static final int DYNAMIC_CONSTANT_TAG = 17;

    /** The bootstrap methods whose call sites keep no objects of the program, or are linked again for each boot. */
    private static final Set<String> STATELESS = Set.of(
            "java/lang/invoke/ConstantBootstraps.invoke",
            "java/lang/invoke/LambdaMetafactory.altMetafactory",
            "java/lang/invoke/LambdaMetafactory.metafactory",
            "java/lang/invoke/StringConcatFactory.makeConcat",
            "java/lang/invoke/StringConcatFactory.makeConcatWithConstants",
            "java/lang/runtime/ObjectMethods.bootstrap",
            "java/lang/runtime/SwitchBootstraps.enumSwitch",
            "java/lang/runtime/SwitchBootstraps.typeSwitch",
            "scala/runtime/LambdaDeserialize.bootstrap");

    /** The types of the dynamic constants in the labels of a switch, which only hold names. */
    private static final Set<String> LABELS = Set.of("Ljava/lang/Enum$EnumDesc;", "Ljava/lang/constant/ClassDesc;");

    private final Map<String, Character> kinds = new HashMap<>();
    private final Set<String> finals = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final boolean isInterface;
    private boolean hasInitializer;
    private boolean hasDefaults;
    private boolean isReusable = true;

    private ReusableClass(ClassReader reader) {
        super(Opcodes.ASM9);
        isInterface = (reader.getAccess() & Opcodes.ACC_INTERFACE) != 0;
        // An interface needs a later version for the added methods, and that version needs frames at jump targets.
        boolean mayLackFrames = isInterface && reader.readShort(6) < Opcodes.V1_7;
        reader.accept(this, mayLackFrames ? ClassReader.SKIP_DEBUG : ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        char[] buffer = new char[reader.getMaxStringLength()];
        for (int item = 1; item < reader.getItemCount(); item++) {
            int tag = reader.getItem(item) == 0 ? 0 : reader.readByte(reader.getItem(item) - 1);
            if (tag == DYNAMIC_CONSTANT_TAG) {
                isReusable &= LABELS.contains(((ConstantDynamic) reader.readConst(item, buffer)).getDescriptor());
            } else if (tag == METHOD_HANDLE_TAG) {
                isReusable &= !keepsState((Handle) reader.readConst(item, buffer));
            }
        }
    }

    static ReusableClass of(byte[] original) {
        return new ReusableClass(new ClassReader(original));
    }

    static boolean isSwitchOnEnum(Handle bootstrap, Object[] labels) {
        return bootstrap.getOwner().equals("java/lang/runtime/SwitchBootstraps")
                && (bootstrap.getName().equals("enumSwitch")
                        || Stream.of(labels).anyMatch(ConstantDynamic.class::isInstance));
    }

    private static boolean keepsState(Handle handle) {
        return handle.getDesc().startsWith("(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;")
                && !STATELESS.contains(handle.getOwner() + "." + handle.getName());
    }

    boolean isReusable() {
        return isReusable;
    }

    Statics statics(boolean mayWait) {
        return new Statics(Map.copyOf(kinds), Set.copyOf(finals), isInterface, hasInitializer, hasDefaults, mayWait);
    }

    @Override
    public @Nullable FieldVisitor visitField(
            int access, String name, String descriptor, String signature, @Nullable Object constant) {
        // Fields are found by name.
        isReusable &= names.add(name);
        boolean isFinal = (access & Opcodes.ACC_FINAL) != 0;
        if ((access & Opcodes.ACC_STATIC) != 0) {
            isReusable &= constant == null || isFinal;
            if (constant == null) {
                kinds.put(name, descriptor.charAt(0));
                if (isFinal) {
                    finals.add(name);
                }
            }
        }
        return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        hasInitializer |= name.equals("<clinit>");
        hasDefaults |=
                isInterface && (access & (Opcodes.ACC_STATIC | Opcodes.ACC_ABSTRACT)) == 0 && !name.equals("<clinit>");
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitLabel(Label label) {
                isReusable = false;
            }
        };
    }
}
