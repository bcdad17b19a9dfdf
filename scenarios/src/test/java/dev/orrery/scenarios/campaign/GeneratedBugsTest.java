package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.RunOptions;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.sim.random.Seed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The first round of one family's campaign, as the only test for the bugs that PIT generates. {@code docs/sweeps.md} has the command. */
@EnabledIfSystemProperty(named = "mutation.family", matches = "(?!none).+")
final class GeneratedBugsTest {
    static List<String> scenarios() {
        return Stream.of(MutantFamily.values())
                .filter(family -> family.toString().equals(System.getProperty("mutation.family")))
                .flatMap(family -> family.scenarios().stream())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void scenarioPasses(String name) {
        Subject subject = Campaign.subject(name, Mutants.NONE);
        boolean passedOnce = false;
        for (long seed = 0; seed < Long.getLong("mutation.seeds"); seed++) {
            Verdict verdict = Runs.run(subject, new Seed(seed), RunOptions.LEAN)
                    .result()
                    .outcome()
                    .verdict();
            assertNotEquals(Verdict.FAIL, verdict, name + " with seed " + seed);
            passedOnce |= verdict == Verdict.PASS;
        }
        assertTrue(passedOnce, "no run of " + name + " had a verdict");
    }
}
