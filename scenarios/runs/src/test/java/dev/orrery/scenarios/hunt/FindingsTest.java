package dev.orrery.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Drawn scenarios in which a correct algorithm failed once, or a check was wrong. Each file is named after what must hold, and has its seed. */
@Tag("slow")
final class FindingsTest {
    private static final Path FOLDER = Path.of("src/test/resources/dev/orrery/scenarios/hunt");

    static List<Path> findings() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(Path::getFileName).sorted().toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("findings")
    void findingPasses(Path file) throws IOException {
        String text = Files.readString(FOLDER.resolve(file));
        Scenario scenario = Objects.requireNonNull(
                ScenarioReader.read(file.toString(), text).scenario());

        RunResult result = Runs.run(Subject.of(scenario, text), scenario.seed().orElseThrow(), RunOptions.LEAN)
                .result();

        assertEquals(Verdict.PASS, result.amongSeeds(), () -> result.checks().toString());
    }
}
