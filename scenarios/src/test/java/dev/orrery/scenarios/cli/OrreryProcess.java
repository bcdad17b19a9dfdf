package dev.orrery.scenarios.cli;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command line in a separate process, on the class path of the tests. */
final class OrreryProcess {
    private OrreryProcess() {}

    /** Returns the words that start a command. The class path also has {@code classes} in the working directory. */
    static List<String> words(List<String> javaOptions, String... arguments) {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> words =
                new ArrayList<>(List.of(ProjectFiles.java().toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        words.addAll(javaOptions);
        words.addAll(List.of("-cp", classPath + File.pathSeparator + "classes", Orrery.class.getName()));
        words.addAll(List.of(arguments));
        return words;
    }

    /** Returns a command with a shell script around it, which gets the command line as its arguments. */
    static Program inShell(Path directory, String script, String... arguments) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        words.addAll(words(List.of(), arguments));
        return new Program(words, directory, Map.of());
    }
}
