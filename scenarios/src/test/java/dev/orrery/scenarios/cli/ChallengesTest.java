package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.cli.CommandLineRun.Outcome;
import dev.orrery.scenarios.project.Program;
import dev.orrery.scenarios.project.ProjectFiles;
import dev.orrery.sim.system.Linux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The command of each Fly.io challenge with correct nodes. The tutorial's wrong nodes run with the other examples. */
@Tag("long")
@Tag("maelstrom")
final class ChallengesTest {
    /** The title, the workload, the program, the other options, and the arguments that correct the program. */
    private static final Pattern STEP =
            Pattern.compile("(?s)\\n## ([0-9].*?)\\n.*?maelstrom -w (\\S+) --bin (\\S+) (.*? --seed [0-9]+)"
                    + ".*?It\\s(?:passes|meets\\sthe\\sgoals)\\swith\\s`(.*?)`");

    private static final Map<String, String> GOALS = Map.of(
            "3d",
                    " --threshold msgs-per-op<30 --threshold stable-latency.p50<400ms --threshold stable-latency.max<600ms",
            "3e", " --threshold msgs-per-op<20 --threshold stable-latency.p50<1s --threshold stable-latency.max<2s");

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void requireLinux() {
        assumeTrue(Linux.isHost(), "native programs run only on Linux");
    }

    private static List<MatchResult> steps() throws IOException {
        List<MatchResult> steps = STEP.matcher(
                        Files.readString(ProjectFiles.root().resolve("examples/maelstrom/README.md")))
                .results()
                .toList();
        assertEquals(14, steps.size());
        return steps;
    }

    private void assertPasses(String workload, Path program, String options) {
        List<String> words = new ArrayList<>(
                List.of("maelstrom", "-w", workload, "--bin", program.toString(), "--out", folder.toString()));
        words.addAll(List.of(options.split(" ")));
        Outcome outcome = orrery(words.toArray(String[]::new));
        assertEquals(0, outcome.exitCode(), outcome::toString);
    }

    private Path buildSolutions(Map<String, String> variables) throws IOException, InterruptedException {
        Path program = folder.resolve("solutions");
        ProcessBuilder go = new ProcessBuilder(
                Program.require("go"),
                "build",
                "-o",
                program.toString(),
                ProjectFiles.root().resolve("examples/maelstrom/solutions.go").toString());
        go.environment().putAll(variables);
        Process build = go.redirectErrorStream(true).start();
        String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assumeFalse(
                said.contains("unsupported GOOS") || said.contains("undefined: max"),
                "this test needs Go 1.21 or later");
        assertEquals(0, build.waitFor(), said);
        return program;
    }

    @TestFactory
    Stream<DynamicTest> nativeGoSolutionPasses() throws IOException, InterruptedException {
        Path program = buildSolutions(Map.of());
        return steps().stream()
                .filter(step -> !step.group(1).matches("(3e|5c).*"))
                .map(step -> DynamicTest.dynamicTest(
                        step.group(1),
                        () -> assertPasses(step.group(2), program, step.group(4) + " -- " + step.group(2))));
    }

    @Test
    void nativeGoSolutionRepeatsItself() throws IOException, InterruptedException {
        assertPasses(
                "g-counter", buildSolutions(Map.of()), "--time-limit 4 --rate 100 --seed 1 --paranoid -- g-counter");
    }

    @Test
    void goSolutionRepeatsItselfAsWebAssembly() throws IOException, InterruptedException {
        Path program = buildSolutions(Map.of("GOOS", "wasip1", "GOARCH", "wasm"));
        assertPasses(
                "broadcast",
                program,
                "--time-limit 4 --node-count 3 --nemesis partition --seed 1 --paranoid -- broadcast");
    }

    /** The longest runs are shortened, since Python is slow. */
    @TestFactory
    Stream<DynamicTest> correctionInTheTutorialPasses() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "this test needs /usr/bin/python3");
        return steps().stream()
                .map(step -> DynamicTest.dynamicTest(
                        step.group(1),
                        () -> assertPasses(
                                step.group(2),
                                ProjectFiles.root().resolve("examples/maelstrom/" + step.group(3)),
                                step.group(4)
                                                .replaceAll(
                                                        "--time-limit [0-9]+ --rate 1000", "--time-limit 2 --rate 1000")
                                        + GOALS.getOrDefault(step.group(1).substring(0, 2), "") + " "
                                        + step.group(5))));
    }
}
