package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckProvider;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests the bytes that a process prints in a code page other than UTF-8. */
final class StandardOutputTest {
    @TempDir
    private Path directory = Path.of("");

    /** A user's class that prints. */
    public static final class Noisy implements CheckProvider {
        @Override
        public List<Check> checks() {
            System.out.println("noise");
            return List.of();
        }
    }

    @Test
    @Tag("slow")
    @Tag("platform")
    void jsonSurvivesTheCodePageAndAUsersPrintln() throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(CheckProvider.class.getName()), Noisy.class.getName());
        Files.writeString(
                directory.resolve("a.yaml"),
                "{name: a, description: café → 東京, system: raft-kv, workload: {name: register}, duration: 1s}");
        Program.Outcome run = orrery("run", "a.yaml", "--seed", "1", "--json");
        assertEquals(
                "café → 東京",
                JsonMapper.shared().readTree(run.out()).get("description").asString());
        assertTrue(run.err().contains("noise"), run::err);
    }

    @Test
    @Tag("slow")
    void schemaIsTheSameAsInUtf8() throws Exception {
        assertEquals(
                JsonMapper.shared().readTree(CommandLineRun.orrery("schema").out()),
                JsonMapper.shared().readTree(orrery("schema").out()));
    }

    @Test
    void redirectedHelpHasNoColours() throws Exception {
        String help = orrery("--help").out();
        assertTrue(help.contains("sweep") && !help.contains("\u001B"), help);
    }

    private Program.Outcome orrery(String... arguments) throws Exception {
        String classes = directory + File.pathSeparator + System.getProperty("java.class.path");
        List<String> words = new ArrayList<>(List.of(
                ProjectFiles.java().toString(),
                "-Xlog:disable",
                "-XX:TieredStopAtLevel=1",
                "-Dstdout.encoding=Cp1252",
                "-Dfile.encoding=Cp1252",
                "-cp",
                classes,
                Orrery.class.getName()));
        words.addAll(List.of(arguments));
        return new Program(words, directory, Map.of("TERM", "xterm")).run();
    }
}
