package dev.orrery.maelstrom;

import com.dylibso.chicory.compiler.InterpreterFallback;
import com.dylibso.chicory.compiler.MachineFactoryCompiler;
import com.dylibso.chicory.runtime.ByteArrayMemory;
import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Machine;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.Parser;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionImport;
import com.dylibso.chicory.wasm.types.MemoryLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A program in WebAssembly, compiled once for all its processes and runs. */
record WasmProgram(WasmModule module, Function<Instance, Machine> code) {
    /** The largest memory of a process. */
    static final int MAX_BYTES = 512 << 20;

    private static final int MAX_PAGES = MAX_BYTES / Memory.PAGE_SIZE;

    private static final String SYSTEM = "wasi_snapshot_preview1";

    static final String BUILD =
            "compile it for WASI preview 1: Go with 'GOOS=wasip1 GOARCH=wasm go build -o node.wasm .', Rust with 'cargo build --release"
                    + " --target wasm32-wasip1', C with 'clang --target=wasm32-wasi -O2 -o node.wasm node.c'.";

    private static final byte[] MAGIC = {0, 'a', 's', 'm'};

    private static final Map<Path, WasmProgram> ALL = new ConcurrentHashMap<>();

    /** A call of the operating system. */
    interface Call {
        /** Returns the number of the error; 0 if there is none. */
        int call(Memory memory, long[] arguments);
    }

    /** The end of a process whose memory is larger than {@link #MAX_BYTES}. */
    static final class MemoryExhausted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /**
     * Returns the program in a file.
     *
     * @throws ProgramException if the file cannot be read, or is not WebAssembly
     */
    static WasmProgram of(Path file) {
        return ALL.computeIfAbsent(file.toAbsolutePath().normalize(), WasmProgram::load);
    }

    private static WasmProgram load(Path file) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (IOException missing) {
            throw new ProgramException("cannot read the program: " + file);
        }
        if (!Arrays.equals(MAGIC, Arrays.copyOf(bytes, MAGIC.length))) {
            throw new ProgramException("the program is not WebAssembly: " + file + "; " + BUILD
                    + " A script needs a shebang line such as #!/usr/bin/env python3.");
        }
        try {
            WasmModule module = Parser.parse(bytes);
            requireWasiCommand(module, file);
            return new WasmProgram(
                    module,
                    MachineFactoryCompiler.builder(module)
                            .withInterpreterFallback(InterpreterFallback.SILENT)
                            .withCache(WasmCache.ofUser())
                            .compile());
        } catch (ChicoryException broken) {
            throw new ProgramException("the program is corrupt, or uses a WebAssembly extension such as SIMD: " + file
                    + ": " + broken.getMessage() + "; " + BUILD);
        }
    }

    private static void requireWasiCommand(WasmModule module, Path file) {
        module.importSection().stream()
                .filter(needed -> !needed.module().equals(SYSTEM) || !(needed instanceof FunctionImport))
                .findFirst()
                .ifPresent(needed -> {
                    throw new ProgramException("the program imports '" + needed.name() + "' from '" + needed.module()
                            + "', which is not part of WASI: " + file + "; " + BUILD);
                });
        if (module.memorySection().isEmpty()
                || IntStream.range(0, module.exportSection().exportCount())
                        .noneMatch(
                                i -> module.exportSection().getExport(i).name().equals("_start"))) {
            throw new ProgramException("the program has no main function: " + file + "; " + BUILD);
        }
    }

    /**
     * Runs a process of the program until it ends.
     *
     * @param calls returns a call of the operating system by its name
     * @throws MemoryExhausted at the next call of the operating system, or at the end of the process
     */
    void run(Function<String, Call> calls) {
        ImportValues.Builder imports = ImportValues.builder();
        module.importSection().stream()
                .filter(FunctionImport.class::isInstance)
                .map(FunctionImport.class::cast)
                .forEach(needed -> {
                    Call call = calls.apply(needed.name());
                    imports.addFunction(new HostFunction(
                            needed.module(),
                            needed.name(),
                            module.typeSection().getType(needed.typeIndex()),
                            (instance, arguments) -> {
                                requireAllowed(instance.memory().pages());
                                return new long[] {call.call(instance.memory(), arguments)};
                            }));
                });
        Instance process = Instance.builder(module)
                .withImportValues(imports.build())
                .withMachineFactory(code)
                .withMemoryFactory(WasmProgram::memory)
                .withStart(false)
                .build();
        try {
            process.export("_start").apply();
        } finally {
            requireAllowed(process.memory().pages());
        }
    }

    /** Returns a memory that can outgrow the limit. Chicory does not report a rejected growth, so only the size shows the cause of a crash. */
    private static Memory memory(MemoryLimits limits) {
        requireAllowed(limits.initialPages());
        return new ByteArrayMemory(
                new MemoryLimits(limits.initialPages(), Math.min(limits.maximumPages(), 2 * MAX_PAGES)));
    }

    private static void requireAllowed(int pages) {
        if (pages > MAX_PAGES) {
            throw new MemoryExhausted();
        }
    }
}
