package dev.orrery.scenarios.coverage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The calls in a class file.
 *
 * @param calls the methods that the class calls, such as {@code java.lang.System.nanoTime}; those without parameters also with {@code ()}
 * @param situations the constants that it passes to {@link dev.orrery.sim.node.Host#sometimes}
 * @param fields the fields that it reads or writes, each with its class
 */
public record ClassFile(Set<String> calls, Set<String> situations, Set<String> fields) {
    private static final Set<String> DESCRIPTORS = Set.of("(Ljava/lang/String;)V", "(ZLjava/lang/String;)V");

    /** The position of the class file's major version. */
    private static final int VERSION_OFFSET = 6;

    /** Reads the class with a name; one that cannot be read has no calls. */
    public static ClassFile of(String className, ClassLoader loader) {
        ClassFile found = new ClassFile(new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
        try (InputStream stream = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            if (stream != null) {
                byte[] bytes = stream.readAllBytes();
                // ASM rejects the classes of any Java that is newer than itself, although their calls look the same.
                ByteBuffer.wrap(bytes).putShort(VERSION_OFFSET, (short) Opcodes.V17);
                new ClassReader(bytes).accept(found.new Methods(), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            }
            return found;
        } catch (IOException unreadable) {
            return found;
        }
    }

    private void add(String owner, String name, String descriptor) {
        String member = owner.replace('/', '.') + "." + name;
        (descriptor.startsWith("(") ? calls : fields).add(member);
        if (descriptor.startsWith("()")) {
            calls.add(member + "()");
        }
    }

    private final class Methods extends ClassVisitor {
        Methods() {
            super(Opcodes.ASM9);
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] thrown) {
            return new Code();
        }
    }

    private final class Code extends MethodVisitor {
        /** The last constant that was loaded, unless a later instruction may have produced another string. */
        private @Nullable Object constant;

        Code() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitLdcInsn(Object value) {
            constant = value;
        }

        @Override
        public void visitInsn(int opcode) {
            constant = null;
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            constant = null;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            add(owner, name, descriptor);
            constant = null;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            add(owner, name, descriptor);
            if (name.equals("sometimes") && DESCRIPTORS.contains(descriptor) && constant instanceof String situation) {
                situations.add(situation);
            }
            constant = null;
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle reference) {
                    add(reference.getOwner(), reference.getName(), reference.getDesc());
                }
            }
            constant = null;
        }
    }
}
