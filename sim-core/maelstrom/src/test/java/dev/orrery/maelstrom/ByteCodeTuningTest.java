package dev.orrery.maelstrom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.dylibso.chicory.runtime.HostFunction;
import com.dylibso.chicory.runtime.ImportValues;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.wasm.Parser;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionImport;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ByteCodeTuningTest {
    private static final Path PROGRAM = Path.of("../../examples/maelstrom/ids.wasm");

    private static final byte[] INPUT = IntStream.range(0, 40)
            .mapToObj(i -> "{\"src\":\"c" + "1".repeat(i * i)
                    + "\",\"dest\":\"n1\",\"body\":{\"type\":\"x\",\"msg_id\":" + i + "}}\n")
            .collect(Collectors.joining())
            .getBytes(StandardCharsets.UTF_8);

    /** Returns an operating system that ends the program at the end of its input, and then writes its whole memory. */
    private static Function<String, WasmProgram.Call> system(ByteArrayOutputStream output) {
        int[] read = {0};
        return name -> (memory, a) -> {
            if (name.equals("fd_write")) {
                byte[] bytes = Buffers.gather(memory, a);
                output.writeBytes(bytes);
                memory.writeI32((int) a[3], bytes.length);
            } else if (name.equals("fd_read") && read[0] == INPUT.length) {
                output.writeBytes(memory.readBytes(0, memory.pages() << 16));
                throw new SystemCalls.Exit(0);
            } else if (name.equals("fd_read")) {
                int count = Buffers.scatter(memory, a, INPUT, read[0]);
                read[0] += count;
                memory.writeI32((int) a[3], count);
            } else if (name.endsWith("sizes_get")) {
                memory.writeI32((int) a[0], 0);
                memory.writeI32((int) a[1], 0);
            }
            return SystemCalls.OK;
        };
    }

    @Test
    void tunedProgramLeavesTheSameOutputAndMemoryAsTheInterpreter() throws ClassNotFoundException {
        ByteArrayOutputStream tuned = new ByteArrayOutputStream();
        WasmProgram program = WasmProgram.of(PROGRAM);
        assertThrows(SystemCalls.Exit.class, () -> program.run(new WordMemory(), system(tuned)));

        ByteArrayOutputStream interpreted = new ByteArrayOutputStream();
        Function<String, WasmProgram.Call> calls = system(interpreted);
        WasmModule module = Parser.parse(PROGRAM);
        ImportValues.Builder imports = ImportValues.builder();
        module.importSection().stream()
                .map(FunctionImport.class::cast)
                .forEach(needed -> imports.addFunction(new HostFunction(
                        needed.module(),
                        needed.name(),
                        module.typeSection().getType(needed.typeIndex()),
                        (instance, a) -> new long[] {calls.apply(needed.name()).call(instance.memory(), a)})));
        assertThrows(
                SystemCalls.Exit.class,
                () -> Instance.builder(module).withImportValues(imports.build()).build());

        assertTrue(tuned.toString(StandardCharsets.ISO_8859_1).contains("\"in_reply_to\":39,\"id\":39}"));
        assertEquals(-1, Arrays.mismatch(interpreted.toByteArray(), tuned.toByteArray()));
        boolean isSplit = false;
        for (int group = 0; group < module.functionSection().functionCount() / 8; group++) {
            isSplit |= Stream.of(program.classes()
                            .loadClass("orrery.ProgramFuncGroup_" + group)
                            .getMethods())
                    .anyMatch(method -> method.getName().matches("func_[0-9]+_1"));
        }
        assertTrue(isSplit, "the program should have a function that is large enough to be divided");
    }
}
