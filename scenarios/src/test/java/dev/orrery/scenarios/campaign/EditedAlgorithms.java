package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.replicated.QuorumStore;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.sim.system.SystemProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** A copy of the algorithms and of {@link QuorumStore}, in which some class files are replaced, and in which a planted bug can be switched off during a run. */
public final class EditedAlgorithms extends ClassLoader {
    static final ThreadLocal<Boolean> PLANTED = ThreadLocal.withInitial(() -> true);

    private final Path classes;

    /** Creates a copy that prefers the class files in a directory. */
    EditedAlgorithms(Path classes) {
        super(EditedAlgorithms.class.getClassLoader());
        this.classes = classes;
    }

    /** Compiles one class with a replacement in its source. */
    static EditedAlgorithms compile(String className, String before, String after, Path directory) throws IOException {
        String file = className.replace('.', '/') + ".java";
        Path source = Stream.of("../algorithms/src/main/java", "../algorithms/extras/src/main/java", "src/test/java")
                .map(root -> Path.of(root, file))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow();
        String text = Files.readString(source);
        assertTrue(text.contains(before), source + " no longer contains " + before);
        Path edited = Files.writeString(
                Files.createDirectories(directory).resolve(source.getFileName()), text.replace(before, after));
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-nowarn",
                                "-proc:none",
                                "-encoding",
                                "UTF-8",
                                "-d",
                                directory.toString(),
                                edited.toString()));
        return new EditedAlgorithms(directory);
    }

    /** Returns the systems of a copy. */
    static Catalog catalog(ClassLoader copy) {
        try {
            return Catalog.of(copy).with((SystemProvider)
                    copy.loadClass(QuorumStore.class.getName()).getConstructor().newInstance());
        } catch (ReflectiveOperationException missing) {
            throw new LinkageError("the copy has no store", missing);
        }
    }

    public static boolean isPlanted() {
        return PLANTED.get();
    }

    @Override
    public InputStream getResourceAsStream(String name) {
        try {
            return Files.exists(classes.resolve(name))
                    ? Files.newInputStream(classes.resolve(name))
                    : super.getResourceAsStream(name);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.matches("(dev.orrery.algorithms|com.example.replicated)\\..*") || findLoadedClass(name) != null) {
            return super.loadClass(name, resolve);
        }
        ClassNode type = read(name.replace('.', '/'));
        if (type.superName.matches(".*(Rules|Hooks)") && name.matches(".*(Bugs|Mutants)\\$.*")) {
            for (MethodNode method : type.methods) {
                if (!method.name.startsWith("<")
                        && (method.access & Opcodes.ACC_PRIVATE) == 0
                        && declares(type.superName, method)) {
                    method.instructions.insert(callSuperUnlessPlanted(type, method));
                }
            }
        }
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        byte[] bytes = writer.toByteArray();
        return defineClass(name, bytes, 0, bytes.length);
    }

    private boolean declares(String rules, MethodNode method) throws ClassNotFoundException {
        ClassNode type = read(rules);
        return type.methods.stream().anyMatch(each -> each.name.equals(method.name) && each.desc.equals(method.desc))
                || (type.superName.matches(".*(Rules|Hooks)") && declares(type.superName, method));
    }

    private ClassNode read(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name + ".class")) {
            ClassNode type = new ClassNode();
            new ClassReader(file).accept(type, 0);
            return type;
        } catch (IOException missing) {
            throw new ClassNotFoundException(name, missing);
        }
    }

    private static InsnList callSuperUnlessPlanted(ClassNode type, MethodNode method) {
        InsnList code = new InsnList();
        LabelNode planted = new LabelNode();
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC, Type.getInternalName(EditedAlgorithms.class), "isPlanted", "()Z"));
        code.add(new JumpInsnNode(Opcodes.IFNE, planted));
        code.add(new VarInsnNode(Opcodes.ALOAD, 0));
        int slot = 1;
        for (Type argument : Type.getArgumentTypes(method.desc)) {
            code.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), slot));
            slot += argument.getSize();
        }
        code.add(new MethodInsnNode(Opcodes.INVOKESPECIAL, type.superName, method.name, method.desc));
        code.add(new InsnNode(Type.getReturnType(method.desc).getOpcode(Opcodes.IRETURN)));
        code.add(planted);
        code.add(new FrameNode(Opcodes.F_SAME, 0, null, 0, null));
        code.add(new InsnNode(Opcodes.NOP));
        return code;
    }
}
