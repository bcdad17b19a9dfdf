package dev.orrery.play.build;

import dev.orrery.play.site.CompiledEngine;
import dev.orrery.play.site.PagePacker;
import dev.orrery.play.site.SitePacker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the page and the site from the classes and resources on the class path of this process. */
public final class PageBuilder {
    /** The hash of the classes that the program was compiled from, in the folder of the build. */
    private static final String COMPILED = "engine.sha256";

    private PageBuilder() {}

    /**
     * Compiles the program, unless its classes are those of the last build, and packs the page and the site.
     *
     * @param arguments the folder of the build
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path target = Path.of(arguments[0]);
        Path work = Files.createDirectories(target.resolve("engine"));
        ClassPath classes = new ClassPath();
        for (Path path : EngineCompiler.ownClassPath()) {
            if (!EngineCompiler.isOfTeaVm(path) && Files.exists(path)) {
                classes.add(path);
            }
        }
        String hash = classes.hash();
        Path compiled = work.resolve(COMPILED);
        if (!Files.exists(compiled) || !Files.readString(compiled).equals(hash)) {
            Files.deleteIfExists(compiled);
            Path adapted = work.resolve("adapted.jar");
            classes.write(adapted);
            compile(adapted, work);
            Files.writeString(compiled, hash);
        }
        CompiledEngine engine =
                CompiledEngine.of(EngineCompiler.WEBASSEMBLY.read(work), EngineCompiler.JAVASCRIPT.read(work));
        Path folder = target.resolve("classes/dev/orrery/play");
        SitePacker.pack(engine, folder);
        // Last, since the launcher takes the age of the page for that of all files.
        PagePacker.pack(engine, folder);
    }

    /** Makes all forms of the program at the same time, since each takes a minute. */
    private static void compile(Path adapted, Path work) throws IOException, InterruptedException {
        List<Process> compilers = new ArrayList<>();
        try {
            for (EngineCompiler each : EngineCompiler.values()) {
                compilers.add(each.start(adapted, work));
            }
            for (Process compiler : compilers) {
                if (compiler.waitFor() != 0) {
                    throw new IOException("the program cannot be compiled for the browser; the reasons are above");
                }
            }
        } finally {
            compilers.forEach(Process::destroy);
        }
    }
}
