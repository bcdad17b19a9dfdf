package dev.orrery.maelstrom;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A script or a native program for Linux.
 *
 * @param interpreter the words after the {@code #!} of its first line; none for a native program
 * @param isGo whether it is a native program that was written in Go
 */
record Executable(Path file, List<String> interpreter, boolean isGo) {
    /** The length of the start of a file, in which a native program identifies its processor and its linker. */
    private static final int HEAD_BYTES = 8192;

    /** The name of the note with which Go's linker marks a program. */
    private static final String GO = "\4\0\0\0Go\0\0";

    /** The offset of the processor's number in an ELF header. */
    private static final int MACHINE = 18;

    private static final byte X86_64 = 62;
    private static final byte ARM64 = (byte) 183;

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
        boolean isNative = text.startsWith("\177ELF");
        String processor = System.getProperty("os.arch", "");
        if (isNative && (head.length <= MACHINE || head[MACHINE] != (processor.equals("aarch64") ? ARM64 : X86_64))) {
            throw new ProgramException("the program was not built for this processor (" + processor + "): " + file
                    + "; build it on this machine, or " + WasmProgram.BUILD);
        }
        List<String> interpreter = isNative ? List.of() : interpreter(file, text.split("\n", 2)[0]);
        if (!Files.isExecutable(file)) {
            throw new ProgramException("the program is not executable; run 'chmod +x " + file + "'");
        }
        return new Executable(file, interpreter, isNative && text.contains(GO));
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
