package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.project.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a service in a process to which the kernel offers neither namespaces nor Landlock. */
@Tag("slow")
final class UnconfinedTest {
    /** Runs its arguments with a seccomp filter that returns ENOSYS for system call 444, landlock_create_ruleset. */
    private static final String WITHOUT_LANDLOCK = """
            import ctypes, os, struct, sys
            rules = [(0x20, 0, 0, 0), (0x15, 0, 1, 444), (6, 0, 0, 0x50000 + 38), (6, 0, 0, 0x7FFF0000)]
            code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *rule) for rule in rules))
            prctl = ctypes.CDLL(None).prctl
            assert prctl(38, 1, 0, 0, 0) == 0
            assert prctl(22, 2, struct.pack("HP", len(rules), ctypes.addressof(code)), 0, 0) == 0
            os.execv(sys.argv[1], sys.argv[1:])
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void programRunsOnlyWithTheOptionThatTheErrorNames() throws Exception {
        ServicesTest.requireNativePrograms();
        assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "this test needs /usr/bin/python3");
        Files.writeString(
                directory.resolve("own.yaml"),
                "{name: own, duration: 1s, services: {api: {command: sleep 1000}}, test: {run: sleep 1}}");

        Program.Outcome rejected = run(Map.of());
        assertEquals(2, rejected.exitCode(), rejected::toString);
        assertFalse(Files.exists(directory.resolve("runs/own/0x1/nodes.log")));

        Matcher advice = Pattern.compile("set (\\w+)=(\\S+)").matcher(rejected.err());
        assertTrue(advice.find(), rejected::toString);
        Program.Outcome allowed = run(Map.of(advice.group(1), advice.group(2)));
        assertEquals(0, allowed.exitCode(), allowed::toString);
    }

    private Program.Outcome run(Map<String, String> environment) throws Exception {
        List<String> words = new ArrayList<>(List.of("/usr/bin/python3", "-c", WITHOUT_LANDLOCK));
        words.addAll(OrreryProcess.words(List.of("-Dorrery.namespaces=false"), "run", "own.yaml", "--seed", "1"));
        return new Program(words, directory, environment).run();
    }
}
