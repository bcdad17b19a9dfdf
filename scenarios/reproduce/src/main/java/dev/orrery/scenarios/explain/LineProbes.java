package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.run.observe.Project;
import dev.orrery.sim.Observer;
import dev.orrery.sim.check.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** A class loader that loads a second copy of a system's classes, in which each method reports its calls, and each comparison its outcome. */
final class LineProbes extends ClassLoader {
    /** The number of outcomes of a comparison: less, equal and greater. Unlike branches, they show that a failure needs a boundary value. */
    private static final int OUTCOMES = 3;

    private final Project project;
    private final List<Line> lines = new ArrayList<>();

    /**
     * The place of a probe in the source code.
     *
     * @param method the method that contains it, also if it is part of a lambda
     * @param isComparison false for the start of a method
     */
    record Line(String file, int number, String method, boolean isComparison) {}

    /** The target of the probes. Each loader has a separate copy of this class, so that explanations share no state. */
    public static final class Probe {
        @SuppressWarnings("NonFinalStaticField") // Set by reflection in the copy.
        public static IntConsumer listener = outcome -> {};

        private Probe() {}

        /** Reports the outcome of the comparison with an index. */
        public static void compared(int left, int right, int probe) {
            listener.accept(OUTCOMES * probe + Integer.signum(Integer.compare(left, right)) + 1);
        }

        /** Reports whether two references are the same. */
        @SuppressWarnings("ReferenceEquality") // The probed instruction compares references.
        public static void compared(@Nullable Object left, @Nullable Object right, int probe) {
            compared(left == right ? 0 : 1, 0, probe);
        }
    }

    /**
     * Creates a loader for the classes of a project.
     *
     * @param listener receives a number for each outcome of each probe
     */
    LineProbes(ClassLoader parent, Project project, IntConsumer listener) throws ReflectiveOperationException {
        super(parent);
        this.project = project;
        loadClass(Probe.class.getName()).getField("listener").set(null, listener);
    }

    Line line(int outcome) {
        return lines.get(outcome / OUTCOMES);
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

    /** Returns whether a class belongs to an observer or an invariant, which may run within handlers but are not a part of the system. */
    private boolean isObserver(String name) throws ClassNotFoundException {
        Class<?> type = getParent().loadClass(name);
        return Stream.of(type, type.getNestHost())
                .anyMatch(each -> Observer.class.isAssignableFrom(each) || Invariant.class.isAssignableFrom(each));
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
                        String outer = name.startsWith("lambda$") ? name.split("\\$", -1)[1] : name;
                        return new ProbedMethod(method, file, outer.matches("new|<init>") ? "constructor" : outer);
                    }
                },
                0);
        return writer.toByteArray();
    }

    /** A method with a probe at its start and before each conditional jump. The probes add no jumps, so the stack map frames stay valid. */
    private final class ProbedMethod extends MethodVisitor {
        private static final String NUMBERS = "(III)V";
        private static final String REFERENCES = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

        private final String file;
        private final String method;

        /** The index of the probe at the start, whose line is known only later; -1 once it is. */
        private int start = -1;

        private int line;

        ProbedMethod(MethodVisitor target, String file, String method) {
            super(Opcodes.ASM9, target);
            this.file = file;
            this.method = method;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            start = lines.size();
            probe(NUMBERS, Opcodes.ICONST_0, Opcodes.ICONST_0);
        }

        @Override
        public void visitLineNumber(int number, Label label) {
            super.visitLineNumber(number, label);
            line = number;
            if (start >= 0) {
                lines.set(start, new Line(file, number, method, false));
                start = -1;
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            switch (opcode) {
                case Opcodes.GOTO, Opcodes.JSR -> {}
                case Opcodes.IFNULL, Opcodes.IFNONNULL -> probe(REFERENCES, Opcodes.DUP, Opcodes.ACONST_NULL);
                case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> probe(REFERENCES, Opcodes.DUP2);
                case Opcodes.IFEQ, Opcodes.IFNE, Opcodes.IFLT, Opcodes.IFGE, Opcodes.IFGT, Opcodes.IFLE ->
                    probe(NUMBERS, Opcodes.DUP, Opcodes.ICONST_0);
                default -> probe(NUMBERS, Opcodes.DUP2);
            }
            super.visitJumpInsn(opcode, target);
        }

        /** Adds the instructions that push two operands, and a call that reports them. */
        private void probe(String descriptor, int... pushes) {
            for (int push : pushes) {
                super.visitInsn(push);
            }
            super.visitLdcInsn(lines.size());
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(Probe.class), "compared", descriptor, false);
            lines.add(new Line(file, line, method, true));
        }
    }
}
