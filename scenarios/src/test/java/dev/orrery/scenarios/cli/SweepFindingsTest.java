package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sweep of the seeds 0 to 3 reports each finding of its runs, with their number and the smallest seed. A seed generates the scenario. */
@Tag("seeds")
final class SweepFindingsTest {
    private static final int SEEDS = 4;

    private static final List<String> FINDINGS = List.of("? works-at-the-end", "busy client", "before its first fault");

    private static final List<String> SYSTEMS = List.of(
            "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, rate: 20/s}",
            "system: {name: dynamo-kv, nodes: 4}\nworkload: {name: mv-register, rate: 60/s}",
            "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, clients: 2, rate: 20/s}");

    private static final List<String> FAULTS = List.of(
            "{partition: leader, at: 1s}",
            "{kill: [n1, n2], at: 2s}",
            "{kill: {target: {mode: one}}, at: 1s}",
            "{stop: n1, at: 3s}",
            "{pause: {target: {mode: majority}}, at: 2s, for: 2s}");

    static LongStream seeds() {
        return LongStream.range(0, Boolean.getBoolean("orrery.allSeeds") ? 40 : 6);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void sweepCountsTheFindingsOfItsRuns(long seed, @TempDir Path directory) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        int system = (int) (seed % SYSTEMS.size());
        List<String> faults = system == 1 ? FAULTS.subList(1, FAULTS.size()) : FAULTS;
        String text = "name: generated\nduration: 8s\n%s\nfaults: [%s, %s]"
                .formatted(
                        SYSTEMS.get(system),
                        faults.get((int) (seed / SYSTEMS.size()) % faults.size()),
                        faults.get(random.nextInt(faults.size())));
        String file =
                Files.writeString(directory.resolve("generated.yaml"), text).toString();
        Map<String, List<Integer>> expected = new TreeMap<>();
        for (int run = 0; run < SEEDS; run++) {
            String summary = orrery("run", file, "--seed", "" + run, "--out", directory.toString())
                    .out();
            for (String finding : FINDINGS.stream().filter(summary::contains).toList()) {
                expected.merge(finding, List.of(1, run), (known, one) -> List.of(known.get(0) + 1, known.get(1)));
            }
        }

        Map<String, List<Integer>> actual = new TreeMap<>();
        for (String line : orrery("sweep", file, "--seeds", "" + SEEDS, "--out", directory.toString())
                .out()
                .lines()
                .toList()) {
            Matcher seeds = Pattern.compile(
                            "(\\d) (?:of \\d )?seeds?(?: \\((?:the smallest is )?|, such as |: )0x(\\d)")
                    .matcher(line);
            List<Integer> found = seeds.find()
                    ? List.of(Integer.valueOf(seeds.group(1)), Integer.valueOf(seeds.group(2)))
                    : List.of(SEEDS, 0);
            FINDINGS.stream().filter(line::contains).forEach(finding -> actual.put(finding, found));
        }
        assertEquals(expected, actual, text);
    }
}
