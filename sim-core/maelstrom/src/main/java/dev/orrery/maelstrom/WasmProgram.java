package dev.orrery.maelstrom;

import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.Memory;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionImport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A program in WebAssembly, compiled once for all its processes and runs. */
record WasmProgram(CompiledClasses classes) {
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
        CompiledClasses classes;
        try {
            classes = new CompiledClasses(bytes);
        } catch (ChicoryException broken) {
            throw new ProgramException("the program is corrupt, or uses a WebAssembly extension such as SIMD: " + file
                    + ": " + broken.getMessage() + "; " + BUILD);
        }
        WasmModule module = classes.module();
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
        return new WasmProgram(classes);
    }

    /**
     * Runs a process of the program until it ends.
     *
     * @param memory an empty memory
     * @param calls returns a call of the operating system by its name
     */
    void run(WordMemory memory, Function<String, Call> calls) {
        WasmModule module = classes.module();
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
                            (instance, arguments) -> new long[] {call.call(memory, arguments)}));
                });
        Instance.builder(module)
                .withImportValues(imports.build())
                .withMachineFactory(classes::machine)
                .withMemoryFactory(memory::within)
                .withGlobalFactory(memory::addGlobal)
                .withStart(false)
                .build()
                .export("_start")
                .apply();
    }
}
