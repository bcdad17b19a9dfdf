package dev.orrery.acceptance.generated;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.orrery.scenarios.defaults.WidenedScenario;
import dev.orrery.scenarios.seeds.SeedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every command agrees with {@code run}. Each seed selects a scenario and a group of properties. To search further, use {@code -Dscenarios=1000..1999}. */
@Tag("seeds")
@Tag("slow")
final class GeneratedCommandsTest {
    static LongStream seeds() {
        SeedRange range = SeedRange.parse(
                System.getProperty("scenarios", Boolean.getBoolean("orrery.allSeeds") ? "0..59" : "4..7"));
        return LongStream.rangeClosed(range.first(), range.last());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void satisfiesTheProperties(long seed, @TempDir Path directory) throws IOException {
        Workspace space = new Workspace(directory, WidenedScenario.of(seed));
        assertAll("seed " + seed + "\n" + space.text, () -> assertAll(properties(space, seed)));
    }

    /** Generated scenarios may all pass, and then nothing would be shrunk. */
    @Test
    void knownFailureSatisfiesThePropertiesOfAShrunkCase(@TempDir Path directory) throws IOException {
        List<Executable> properties = ShrinkProperties.all(new Workspace(directory, """
                name: stale
                system: {name: dynamo-kv, nodes: 3, options: {read-quorum: 1, write-quorum: 1}}
                duration: 3s
                workload: {name: mv-register, rate: 100/s}
                faults: [{partition: {target: n1}, at: 500ms, for: 2s}]
                checks: [read-your-writes]
                """));

        assertFalse(properties.isEmpty(), "seeds 0..2");
        assertAll(properties);
    }

    private static List<Executable> properties(Workspace space, long seed) throws IOException {
        return switch ((int) (seed % 4)) {
            case 0 -> new RunProperties(space).all();
            case 1 -> new SweepProperties(space).all();
            case 2 -> ShrinkProperties.all(space);
            default -> new CompareProperties(space, seed).all();
        };
    }
}
