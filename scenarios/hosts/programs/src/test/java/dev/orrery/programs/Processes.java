package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.system.Linux;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Assumptions;

/** The processes that tests start. Java processes use the JDK that runs the tests. */
final class Processes {
    private static final Path NICE = Path.of("/usr/bin/nice");

    private Processes() {}

    /** Skips the test on other systems than Linux. */
    static void assumeLinux() {
        Assumptions.assumeTrue(Linux.isHost(), "unmodified Java applications need Linux");
    }

    /** Returns the path of a JDK tool, such as {@code javac}. */
    static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** Runs a class with the agent, and returns what it prints as errors. */
    static String simulate(Class<?> main, String classes, int minutes, String... arguments) throws Exception {
        assumeLinux();
        return run(List.of("-javaagent:" + agent()), main, classes, minutes, arguments);
    }

    /** Runs a class with these options of the virtual machine, and returns what it prints as errors. */
    static String run(List<String> options, Class<?> main, String classes, int minutes, String... arguments)
            throws Exception {
        // Other modules build in one chain of steps. If these processes yield to it, it is not left with one core at
        // the end.
        List<String> command = withNiceness(1, tool("java"), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                        + File.pathSeparator
                        + classes,
                main.getName()));
        command.addAll(List.of(arguments));
        return run(command, minutes);
    }

    /** Returns a command that runs with this niceness where the system allows it, and with the usual one elsewhere. */
    static List<String> withNiceness(int niceness, String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        if (Files.isExecutable(NICE)) {
            command.addAll(0, List.of(NICE.toString(), "-n", Integer.toString(niceness)));
        }
        return command;
    }

    /** Runs a command that must succeed, and returns what it prints as errors. */
    static String run(List<String> command, int minutes) throws Exception {
        Path errors = Files.createTempFile(Path.of("target"), "programs", ".err");
        Process process = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(errors.toFile())
                .start();
        boolean ended = process.waitFor(minutes, TimeUnit.MINUTES);
        process.destroyForcibly();
        String printed = Files.readString(errors);
        assertEquals(true, ended && process.exitValue() == 0, printed);
        return printed;
    }

    /** Writes a jar that names the agent, whose classes are on the class path. */
    static Path agent() throws IOException {
        Manifest manifest = new Manifest();
        Attributes entries = manifest.getMainAttributes();
        entries.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        entries.putValue("Premain-Class", "dev.orrery.programs.rewrite.ProgramAgent");
        entries.putValue("Can-Redefine-Classes", "true");
        entries.putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile(Path.of("target"), "agent", ".jar");
        try (OutputStream out = Files.newOutputStream(jar)) {
            new JarOutputStream(out, manifest).close();
        }
        return jar;
    }
}
