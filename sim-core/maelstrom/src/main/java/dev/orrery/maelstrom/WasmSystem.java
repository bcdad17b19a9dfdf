package dev.orrery.maelstrom;

import dev.orrery.sim.system.Options;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The system {@code wasm}: servers in any language that compiles to WebAssembly. */
public final class WasmSystem extends ProgramSystem {
    /** Creates the system. */
    public WasmSystem() {
        super("wasm", "Servers in Go, Rust, C or any other language that compiles to WebAssembly. " + PROTOCOL);
    }

    @Override
    void check(Path program, Options options) {
        WasmProgram.of(program);
    }

    @Override
    ServerFactory servers(Path program, List<String> arguments, Options options) {
        WasmProgram compiled = WasmProgram.of(program);
        List<String> all = new ArrayList<>(List.of(String.valueOf(program.getFileName())));
        all.addAll(arguments);
        return (host, surroundings) -> new WasmServer(host, compiled, all, surroundings);
    }
}
