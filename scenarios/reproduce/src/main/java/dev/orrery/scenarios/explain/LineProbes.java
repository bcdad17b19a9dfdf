package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.sim.Observer;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A class loader that loads a second copy of a system's classes, in which each line reports that it is executed. */
final class LineProbes extends ClassLoader {
    private final Project project;
    private final List<Line> lines = new ArrayList<>();

    /**
     * A line of source code.
     *
     * @param method the method that contains it, also if it is part of a lambda
     */
    record Line(String file, int number, String method) {}

    /** The target of the probes. Each loader has a separate copy of this class, so that explanations share no state. */
    public static final class Probe {
        @SuppressWarnings("NonFinalStaticField") // Set by reflection in the copy.
        public static IntConsumer listener = line -> {};

        private Probe() {}

        /** Reports the execution of the line with this index. */
        public static void hit(int line) {
            listener.accept(line);
        }
    }

    /**
     * Creates a loader for the classes of a project.
     *
     * @param listener receives the index of each line that is executed
     */
    LineProbes(ClassLoader parent, Project project, IntConsumer listener) throws ReflectiveOperationException {
        super(parent);
        this.project = project;
        loadClass(Probe.class.getName()).getField("listener").set(null, listener);
    }

    Line line(int index) {
        return lines.get(index);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isProbe = name.startsWith(LineProbes.class.getName());
        if (!isProbe && !project.contains(name)) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                return super.loadClass(name, resolve);
            }
            byte[] bytes = isProbe || isObserver(name) ? file.readAllBytes() : instrument(file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    /** Returns whether a class belongs to an observer, which runs within handlers but is not a part of the system. */
    private boolean isObserver(String name) throws ClassNotFoundException {
        Class<?> type = getParent().loadClass(name);
        return Observer.class.isAssignableFrom(type) || Observer.class.isAssignableFrom(type.getNestHost());
    }

    private byte[] instrument(byte[] original) {
        ClassReader reader = new ClassReader(original);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    private String file = reader.getClassName();

                    @Override
                    public void visitSource(String source, String debug) {
                        file = source;
                        super.visitSource(source, debug);
                    }

                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] thrown) {
                        MethodVisitor method = super.visitMethod(access, name, descriptor, signature, thrown);
                        return new ProbedMethod(
                                method, file, name.startsWith("lambda$") ? name.split("\\$", -1)[1] : name);
                    }
                },
                0);
        return writer.toByteArray();
    }

    /** A method with a probe on each line. The probe waits for an instruction, because the line's stack map frame must precede it. */
    private final class ProbedMethod extends MethodVisitor {
        private final String file;
        private final String method;
        private final Map<Integer, Integer> indices = new HashMap<>();
        private int pendingLine;

        ProbedMethod(MethodVisitor target, String file, String method) {
            super(Opcodes.ASM9, target);
            this.file = file;
            this.method = method;
        }

        @Override
        public void visitLineNumber(int line, Label start) {
            super.visitLineNumber(line, start);
            pendingLine = line;
        }

        private void probe() {
            if (pendingLine > 0) {
                if (indices.putIfAbsent(pendingLine, lines.size()) == null) {
                    lines.add(new Line(file, pendingLine, method));
                }
                super.visitLdcInsn(indices.get(pendingLine));
                super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(Probe.class), "hit", "(I)V", false);
                pendingLine = 0;
            }
        }

        @Override
        public void visitInsn(int opcode) {
            probe();
            super.visitInsn(opcode);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            probe();
            super.visitVarInsn(opcode, variable);
        }

        @Override
        public void visitIincInsn(int variable, int increment) {
            probe();
            super.visitIincInsn(variable, increment);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            probe();
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            probe();
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }
}
