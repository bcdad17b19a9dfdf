package dev.orrery.maelstrom;

import com.dylibso.chicory.compiler.InterpreterFallback;
import com.dylibso.chicory.compiler.internal.ByteClassCollector;
import com.dylibso.chicory.compiler.internal.Compiler;
import com.dylibso.chicory.compiler.internal.CompilerResult;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Machine;
import com.dylibso.chicory.wasm.Parser;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.ExternalType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * The Java classes of a program. To translate a large program takes seconds, so they are kept on the machine's disk if there is a folder to write.
 * Each class has few functions, and is tuned and loaded at its first use: a run calls only a small part of a program in Go.
 */
final class CompiledClasses extends ClassLoader {
    private static final int FUNCTIONS_OF_A_CLASS = 8;
    private static final String MAIN = ByteCodeTuning.PROGRAM.replace('/', '.');

    /** The number of programs whose classes are kept: each build of a program is a new one. */
    private static final int KEPT_PROGRAMS = 20;

    /** The name of the {@link Skeleton} among the classes. */
    private static final String SKELETON = "skeleton";

    private final @Nullable Path folder;
    private final Map<String, byte[]> generated;
    private final WasmModule module;

    /** Translates a program, unless that was done before. */
    CompiledClasses(byte[] program) {
        super(CompiledClasses.class.getClassLoader());
        folder = folder(program);
        generated = unpack(cached("generated", () -> translate(program)));
        byte[] skeleton = Objects.requireNonNull(generated.get(SKELETON));
        module = Parser.builder().withValidation(false).build().parse(() -> new ByteArrayInputStream(skeleton));
    }

    /** Returns the program, with the code only of functions that are too large for Java and are interpreted. */
    WasmModule module() {
        return module;
    }

    /** Returns the code for a process. */
    Machine machine(Instance instance) {
        try {
            return loadClass(MAIN)
                    .asSubclass(Machine.class)
                    .getConstructor(Instance.class)
                    .newInstance(instance);
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("cannot load the translated program", broken);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] untuned = generated.get(name);
        if (untuned == null) {
            throw new ClassNotFoundException(name);
        }
        byte[] tuned = cached(name, () -> ByteCodeTuning.of(untuned));
        return defineClass(name, tuned, 0, tuned.length);
    }

    private static byte[] translate(byte[] program) {
        WasmModule whole = Parser.parse(program);
        CompilerResult result = Compiler.builder(whole)
                .withClassName(MAIN)
                .withMaxFunctionsPerClass(FUNCTIONS_OF_A_CLASS)
                .withInterpreterFallback(InterpreterFallback.SILENT)
                .withClassCollectorFactory(ByteClassCollector::new)
                .build()
                .compile();
        Map<String, byte[]> classes = new TreeMap<>(result.classBytes());
        int imported = whole.importSection().count(ExternalType.FUNCTION);
        classes.put(
                SKELETON,
                Skeleton.of(program, body -> result.interpretedFunctions().contains(imported + body)));
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(packed)) {
            for (Map.Entry<String, byte[]> each : classes.entrySet()) {
                out.writeUTF(each.getKey().replace('/', '.'));
                out.writeInt(each.getValue().length);
                out.write(each.getValue());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return packed.toByteArray();
    }

    private static Map<String, byte[]> unpack(byte[] packed) {
        Map<String, byte[]> classes = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(packed))) {
            while (in.available() > 0) {
                classes.put(in.readUTF(), in.readNBytes(in.readInt()));
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return classes;
    }

    /** Returns the folder for a program and for this version of the translation; null if it cannot be written. */
    private static @Nullable Path folder(byte[] program) {
        String cache = System.getenv("XDG_CACHE_HOME");
        Path base = cache != null && Path.of(cache).isAbsolute()
                ? Path.of(cache)
                : Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home", "")), ".cache");
        if (!base.isAbsolute()) {
            // The user has no home directory, as in some containers.
            return null;
        }
        try {
            // Two checksums of 32 bits tell the programs of one user apart. SHA-256 would take a twentieth of a short
            // run.
            List<Checksum> sums = List.of(new CRC32(), new CRC32C());
            for (Class<?> author : List.of(
                    Compiler.class,
                    ByteCodeTuning.class,
                    MethodSplit.class,
                    CallTree.class,
                    Skeleton.class,
                    CompiledClasses.class)) {
                try (InputStream in = author.getResourceAsStream(author.getSimpleName() + ".class")) {
                    byte[] code = Objects.requireNonNull(in).readAllBytes();
                    sums.forEach(sum -> sum.update(code));
                }
            }
            sums.forEach(sum -> sum.update(program));
            String name = program.length + "-" + sums.get(0).getValue() + "-"
                    + sums.get(1).getValue();
            Path programs = Files.createDirectories(base.resolve("orrery").resolve("wasm"));
            Folders.keepLatest(programs, KEPT_PROGRAMS, name);
            return Files.createDirectories(programs.resolve(name));
        } catch (IOException | SecurityException unwritable) {
            return null;
        }
    }

    /** Returns the content of a file in the folder, and writes the file if it is missing or damaged. It ends with a checksum. */
    private byte[] cached(String name, Supplier<byte[]> content) {
        if (folder == null) {
            return content.get();
        }
        try {
            byte[] file = Files.readAllBytes(folder.resolve(name));
            byte[] found = Arrays.copyOf(file, Math.max(0, file.length - Integer.BYTES));
            if (Arrays.equals(file, withChecksum(found))) {
                return found;
            }
        } catch (IOException missing) {
            // It is written now.
        }
        byte[] made = content.get();
        try {
            Files.write(folder.resolve(name), withChecksum(made));
        } catch (IOException full) {
            // Then the next run makes it again.
        }
        return made;
    }

    private static byte[] withChecksum(byte[] content) {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt((int) checksum.getValue())
                .array();
    }
}
