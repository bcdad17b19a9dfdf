package dev.orrery.scenarios.link;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The step of the build that rewrites the program's jar. */
public final class Linker {
    private Linker() {}

    /**
     * Rewrites a jar.
     *
     * @param args its path
     */
    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        Map<String, byte[]> files = new LinkedHashMap<>();
        LocalDateTime date;
        try (ZipFile in = new ZipFile(jar.toFile())) {
            date = in.entries().nextElement().getTimeLocal();
            for (ZipEntry entry : Collections.list(in.entries())) {
                files.put(entry.getName(), in.getInputStream(entry).readAllBytes());
            }
        }
        link(files);
        Path linked = Path.of(jar + ".linked");
        try (ZipOutputStream out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(linked)))) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                // Not the present time: each build of a commit gives the same bytes.
                entry.setTimeLocal(date);
                out.putNextEntry(entry);
                out.write(file.getValue());
            }
        }
        Files.move(linked, jar, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Rewrites the classes among some files, which are given by their paths, and adds those of lambdas. */
    static void link(Map<String, byte[]> files) {
        Map<String, ClassNode> ours = new LinkedHashMap<>();
        files.forEach((path, bytes) -> {
            if (path.startsWith("dev/orrery/") && path.endsWith(".class")) {
                ClassNode type = read(bytes);
                ours.put(type.name, type);
            }
        });
        List.copyOf(ours.values()).forEach(type -> replaceCallSites(type, ours));
        ours.forEach((name, type) -> files.put(name + ".class", write(type, ClassWriter.COMPUTE_MAXS)));
        files.replaceAll(
                (path, bytes) -> path.startsWith("picocli/") && path.endsWith(".class") ? withFrames(bytes) : bytes);
    }

    private static void replaceCallSites(ClassNode type, Map<String, ClassNode> classes) {
        ClassNode nest = type.nestHostClass == null ? type : Objects.requireNonNull(classes.get(type.nestHostClass));
        int lambdas = 0;
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (!(instruction instanceof InvokeDynamicInsnNode site)) {
                    continue;
                }
                if (site.bsm.getName().equals("metafactory")) {
                    ClassNode lambda = LambdaClass.of(type.name + "$$Lambda" + lambdas++, site);
                    // As a member of the nest, it may call the private method with the lambda's body.
                    lambda.visitNestHost(nest.name);
                    nest.visitNestMember(lambda.name);
                    classes.put(lambda.name, lambda);
                    method.instructions.set(
                            site,
                            new MethodInsnNode(Opcodes.INVOKESTATIC, lambda.name, LambdaClass.FACTORY, site.desc));
                } else if (site.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")
                        && !site.name.equals("toString")) {
                    RecordMethods.writeOut(method, site);
                }
            }
        }
    }

    /** Returns a class of Java 5 in the format of Java 7. An archive of classes keeps only this format verified. */
    private static byte[] withFrames(byte[] bytes) {
        ClassNode type = read(bytes);
        type.version = Math.max(type.version, Opcodes.V1_7);
        return write(type, ClassWriter.COMPUTE_FRAMES);
    }

    private static ClassNode read(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        return type;
    }

    private static byte[] write(ClassNode type, int computed) {
        ClassWriter writer = new ClassWriter(computed);
        type.accept(writer);
        return writer.toByteArray();
    }
}
