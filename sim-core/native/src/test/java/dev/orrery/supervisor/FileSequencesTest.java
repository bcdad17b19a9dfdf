package dev.orrery.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.disk.CrashPolicy;
import dev.orrery.sim.node.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random sequences of file calls from {@code file_calls.py}, which must give the same results in a node as on Linux. Each line names its seed. */
@Tag("seeds")
@Tag("slow")
final class FileSequencesTest extends BothConfinements {
    private static final int SEEDS =
            Integer.getInteger("orrery.fileSeeds", Boolean.getBoolean("orrery.allSeeds") ? 60 : 10);
    private static final String PYTHON = "/usr/bin/python3";

    @TempDir
    private Path directory;

    @Test
    void killKeepsWhatLinuxKeeps() throws Exception {
        assertSameAcrossRestart(generator(0), "", CrashPolicy.KEEP);
    }

    @Test
    void powerCutAfterASyncKeepsWhatLinuxKeeps() throws Exception {
        assertSameAcrossRestart(generator(100_000), "; sync", CrashPolicy.LOSE_UNSYNCED);
    }

    @Test
    void temporaryFilesWithLinksBehaveAsOnLinux() throws Exception {
        String command = generator(200_000) + " links";
        assertSameOnLinux(command, Machines.output(node("cd /tmp; " + command)));
    }

    private static String generator(int firstSeed) {
        return PYTHON + " -ISc \"$GENERATOR\" " + firstSeed + " " + SEEDS;
    }

    private static String source() throws IOException {
        try (InputStream in = Objects.requireNonNull(FileSequencesTest.class.getResourceAsStream("file_calls.py"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static NativeProgram node(String script) throws IOException {
        Machines.command(PYTHON);
        return Machines.bash(script).environment("GENERATOR", source());
    }

    private void assertSameAcrossRestart(String command, String beforeCrash, CrashPolicy crash) throws Exception {
        try (Machines machines = new Machines(0)) {
            NodeId node = machines.add("n1", node(command + beforeCrash));
            assertSameOnLinux(command, machines.run(Duration.ofMinutes(5)));
            machines.simulation.kill(node, crash);
            machines.simulation.restart(node);
            assertSameOnLinux(command, machines.run(Duration.ofMinutes(5)));
        }
    }

    private void assertSameOnLinux(String command, List<String> actual) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().put("GENERATOR", source());
        Process process = builder.start();
        List<String> expected = process.inputReader().lines().toList();
        assertEquals(0, process.waitFor(), () -> linesBefore(expected, expected.size()));
        assertTrue(expected.size() > 100 * SEEDS, expected::toString);
        for (int i = 0; i < Math.min(expected.size(), actual.size()); i++) {
            int line = i;
            assertEquals(expected.get(line).strip(), actual.get(line).strip(), () -> linesBefore(expected, line));
        }
        assertEquals(expected.size(), actual.size());
    }

    private static String linesBefore(List<String> lines, int end) {
        return "after\n" + String.join("\n", lines.subList(Math.max(0, end - 8), end)) + "\n";
    }
}
