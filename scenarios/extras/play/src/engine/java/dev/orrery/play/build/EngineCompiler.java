package dev.orrery.play.build;

import dev.orrery.play.engine.PlayEngine;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Compiles the program by TeaVM: to WebAssembly, and to JavaScript for browsers that lack what it needs. */
enum EngineCompiler {
    /** WebAssembly with garbage collection. */
    WEBASSEMBLY(TeaVMTargetType.WEBASSEMBLY_GC, "engine.wasm"),
    /** A script that adds its methods to an object {@code exports}. */
    JAVASCRIPT(TeaVMTargetType.JAVASCRIPT, "engine.js");

    private final TeaVMTargetType target;
    /** The name of the file with the compiled program. */
    private final String file;

    EngineCompiler(TeaVMTargetType target, String file) {
        this.target = target;
        this.file = file;
    }

    /** Returns the compiled program in a folder. */
    byte[] read(Path folder) throws IOException {
        return Files.readAllBytes(folder.resolve(file));
    }

    /** Returns the entries of the class path of this process. */
    static List<Path> ownClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    /** Returns whether an entry of the class path is a jar of the compiler. */
    static boolean isOfTeaVm(Path entry) {
        return entry.getFileName().toString().startsWith("teavm-");
    }

    /**
     * Starts to compile what {@link PlayEngine} needs. TeaVM orders its output by identity hash codes. So it gets a process of its own, in which
     * these are consecutive numbers, and the same classes give the same bytes.
     *
     * @param adapted the jar of the program, adapted to TeaVM's class library
     * @param folder the folder to write to
     */
    Process start(Path adapted, Path folder) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:hashCode=3",
                        "-cp",
                        System.getProperty("java.class.path"),
                        EngineCompiler.class.getName(),
                        name(),
                        adapted.toString(),
                        folder.toString())
                .inheritIO()
                .start();
    }

    /**
     * Compiles, in the process of {@link #start}.
     *
     * @param arguments the name of the compiler, the jar and the folder
     */
    public static void main(String[] arguments) throws TeaVMToolException {
        Stream<Path> compiler = ownClassPath().stream().filter(EngineCompiler::isOfTeaVm);
        List<File> classPath = Stream.concat(Stream.of(Path.of(arguments[1])), compiler)
                .map(Path::toFile)
                .toList();
        valueOf(arguments[0]).compile(classPath, Path.of(arguments[2]));
    }

    private void compile(List<File> classPath, Path folder) throws TeaVMToolException {
        TeaVMTool compiler = new TeaVMTool();
        compiler.setClassPath(classPath);
        compiler.setClassLoader(EngineCompiler.class.getClassLoader());
        compiler.setMainClass(PlayEngine.class.getName());
        compiler.setTargetType(target);
        compiler.setJsModuleType(JSModuleType.COMMON_JS);
        compiler.setTargetDirectory(folder.toFile());
        compiler.setTargetFileName(file);
        // Otherwise an index out of bounds could not be caught, and a wrong cast would give null.
        compiler.setStrict(true);
        compiler.setObfuscated(true);
        compiler.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        compiler.generate();
        List<Problem> problems = compiler.getProblemProvider().getSevereProblems();
        if (!problems.isEmpty()) {
            throw new TeaVMToolException(
                    problems.stream().map(EngineCompiler::describe).distinct().collect(Collectors.joining("\n")));
        }
    }

    private static String describe(Problem problem) {
        DefaultProblemTextConsumer text = new DefaultProblemTextConsumer();
        problem.render(text);
        return text.getText()
                + (problem.getLocation() == null
                        ? ""
                        : ", in " + problem.getLocation().getMethod());
    }
}
