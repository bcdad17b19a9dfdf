package dev.orrery.programs.rewrite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.sim.system.Linux;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Each way from the JDK to the real machine is known: a native method, a look at the clock, a wait for another thread, or a
 * monitor that is kept during one. The simulation answers or
 * refuses it, or {@code src/test/doors.txt} says why it is harmless. So a new version of the JDK cannot add one unseen.
 */
final class JdkDoorsTest {
    /** The calls of the JDK that ask the virtual machine for the time, or stop a thread. */
    private static final Set<String> CALLS = Set.of(
            "java/lang/System.nanoTime",
            "java/lang/System.currentTimeMillis",
            "jdk/internal/misc/VM.getNanoTimeAdjustment",
            "jdk/internal/misc/Unsafe.park",
            "java/lang/Object.wait");

    /**
     * The types whose methods may wait, or call the program. A thread that calls them in a monitor of the JDK could stop the simulation, since the next
     * one that wants the monitor waits for it in earnest.
     */
    private static final Set<String> WAITING = Set.of(
            "java/io/InputStream",
            "java/io/OutputStream",
            "java/io/Reader",
            "java/io/Writer",
            "java/nio/channels/ReadableByteChannel",
            "java/nio/channels/WritableByteChannel",
            "java/util/concurrent/Future",
            "java/util/function/BiFunction",
            "java/util/function/Consumer",
            "java/util/function/Function",
            "java/util/function/Supplier");

    /** Returns the modules, classes and methods in the file, without the reasons. */
    private static Set<String> harmless() throws IOException {
        return Files.readAllLines(Path.of("src/test/doors.txt")).stream()
                .filter(line -> line.startsWith(" "))
                .flatMap(line -> {
                    String[] parts = line.strip().split(":? ", -1);
                    return parts.length == 1
                            ? Stream.of(parts)
                            : Stream.of(parts).skip(1).map(method -> parts[0] + "." + method);
                })
                .collect(Collectors.toSet());
    }

    @Test
    @Tag("long")
    @Tag("programs")
    void eachWayFromTheJdkToTheMachineIsAnsweredRefusedOrHarmless() throws Exception {
        assumeTrue(Linux.isHost(), "unmodified Java applications need Linux");
        Set<String> harmless = harmless();
        Set<String> unknown = new TreeSet<>();
        try (Stream<Path> files =
                Files.walk(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules"))) {
            List<Path> classes = files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> !harmless.contains(file.getName(1).toString()))
                    .toList();
            for (Path file : classes) {
                find(Files.readAllBytes(file), unknown);
            }
        }
        unknown.removeIf(door -> harmless.contains(door) || harmless.contains(door.substring(0, door.indexOf('.'))));
        assertEquals(Set.of(), unknown);
    }

    private static void find(byte[] bytes, Set<String> doors) {
        ClassReader reader = new ClassReader(bytes);
        String owner = reader.getClassName();
        boolean isRewritten = JdkChanges.isRewritten(owner);
        boolean isMonitored = JdkChanges.isMonitored(owner);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public @Nullable MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        if ((access & Opcodes.ACC_NATIVE) != 0 && !NativeCalls.isAnswered(owner)) {
                            doors.add(owner + "." + name);
                        }
                        // A static initializer runs once in a process.
                        return (isRewritten && isMonitored) || name.equals("<clinit>")
                                ? null
                                : new MethodVisitor(Opcodes.ASM9) {
                                    private boolean isInMonitor = (access & Opcodes.ACC_SYNCHRONIZED) != 0;

                                    @Override
                                    public void visitInsn(int opcode) {
                                        isInMonitor |= opcode == Opcodes.MONITORENTER;
                                        isInMonitor &= opcode != Opcodes.MONITOREXIT;
                                    }

                                    @Override
                                    public void visitMethodInsn(
                                            int opcode,
                                            String type,
                                            String called,
                                            String parameters,
                                            boolean isInterface) {
                                        if ((CALLS.contains(type + "." + called) && !isRewritten)
                                                || (WAITING.contains(type) && isInMonitor && !isMonitored)) {
                                            doors.add(owner + "." + name);
                                        }
                                    }
                                };
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }
}
