package dev.orrery.maelstrom;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs confined; see {@code src/main/native/confine.c}. Its first process is a shell, in which the preloaded library confines itself and
 * starts the command. So the command does not run at all if the library cannot be loaded.
 *
 * @param readable the files and folders that the command may read and execute
 */
record Sandbox(List<String> command, List<Path> readable) {
    /** The words with which interpreters report a file that they may not read. Most take a module that they cannot read for a missing one. */
    static final Pattern REFUSAL = Pattern.compile(
            "(?i)permission ?denied|EACCES|AccessDenied|No module named|Cannot find module|MODULE_NOT_FOUND|LoadError|Unable to access|Could not find or load"
                    + "|error while loading");

    static final String CURE =
            "a script has no network access, can write only to its working directory, and can read only"
                    + " its own directory and installed software: allow another directory with --readable DIR, or"
                    + " with the option 'readable' in a scenario";

    private static final int NOT_LOADED = 125;

    private static final List<String> SHELL = List.of(
            "/bin/sh",
            "-c",
            "echo 'scripts need glibc, and a temporary directory from which libraries can be loaded'" + " >&2; exit "
                    + NOT_LOADED);

    private static @Nullable Boolean limitsFiles;

    /** Returns false if the kernel runs commands but cannot limit their files. */
    static synchronized boolean limitsFiles() {
        if (limitsFiles == null) {
            try {
                Process probe = new Sandbox(List.of(), List.of())
                        .builder(List.of())
                        .redirectError(Redirect.DISCARD)
                        .start();
                limitsFiles = probe.onExit().join().exitValue() != 0;
            } catch (IOException noShell) {
                limitsFiles = true;
            }
        }
        return limitsFiles;
    }

    /** Returns a builder for a process that may write to some folders. */
    ProcessBuilder builder(List<Path> writable) {
        ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(SHELL));
        builder.command().addAll(command);
        Map<String, String> environment = builder.environment();
        // These tell interpreters where their libraries are.
        environment.keySet().removeIf(name -> !name.endsWith("PATH") && !name.endsWith("HOME"));
        environment.put("LD_PRELOAD", ScriptSystem.library().toString());
        environment.put("ORRERY_READABLE", lines(readable, ScriptSystem.library()));
        environment.put("ORRERY_WRITABLE", lines(writable, Path.of("/dev/null")));
        return builder;
    }

    private static String lines(List<Path> paths, Path last) {
        return Stream.concat(paths.stream(), Stream.of(last))
                .map(path -> path.toAbsolutePath().toString())
                // A path with a line break would be read as several paths.
                .filter(path -> !path.contains("\n"))
                .collect(Collectors.joining("\n"));
    }
}
