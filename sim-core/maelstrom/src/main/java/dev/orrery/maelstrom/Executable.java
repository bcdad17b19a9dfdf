package dev.orrery.maelstrom;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A file that can run with a preloaded library: a script, or a native program that loads the system's C library.
 *
 * @param interpreter the words after the {@code #!} of its first line; none for a native program
 */
record Executable(Path file, List<String> interpreter) {
    /** The length of the beginning of a file, in which a native program names its loader and its compiler. */
    private static final int HEAD_BYTES = 8192;

    /** The name of the note with which the linker of Go marks a program. */
    private static final String GO = "\4\0\0\0Go\0\0";

    /**
     * Examines a file.
     *
     * @throws ProgramException if it cannot run
     */
    static Executable of(Path file) {
        byte[] head;
        try (InputStream in = Files.newInputStream(file)) {
            head = in.readNBytes(HEAD_BYTES);
        } catch (IOException missing) {
            throw new ProgramException("cannot read the program: " + file);
        }
        String text = new String(head, StandardCharsets.UTF_8);
        List<String> interpreter = List.of();
        if (!text.startsWith("\177ELF")) {
            interpreter = interpreter(file, text.split("\n", 2)[0]);
        } else if (text.contains(GO)) {
            throw new ProgramException("a Go program must be compiled to WebAssembly: " + file + "; run '"
                    + WasmProgram.BUILD_GO + "' in its source directory, and then use node.wasm");
        } else if (!text.contains("/ld-linux")) {
            throw new ProgramException("the program does not load the system's C library: " + file
                    + "; link it dynamically with glibc, or " + WasmProgram.BUILD);
        }
        if (!Files.isExecutable(file)) {
            throw new ProgramException("the program is not executable; run 'chmod +x " + file + "'");
        }
        return new Executable(file, interpreter);
    }

    private static List<String> interpreter(Path file, String firstLine) {
        if (!firstLine.startsWith("#!")) {
            throw new ProgramException("the program has no shebang line such as #!/usr/bin/env python3: " + file);
        }
        if (firstLine.endsWith("\r")) {
            throw new ProgramException(
                    "the program has Windows line endings: " + file + "; save it with Unix line endings");
        }
        List<String> words = List.of(firstLine.substring(2).strip().split("\\s+", -1));
        if (!new File(words.get(0)).canExecute()) {
            throw new ProgramException("the interpreter '" + words.get(0) + "' in the shebang line of " + file
                    + " does not exist; install it, or use a line such as #!/usr/bin/env python3");
        }
        return words;
    }
}
