package dev.orrery.scenarios.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.Progress;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The campaign runs each built-in system with each of its workloads. */
final class PlainScenariosTest {
    @Test
    void eachOfEightLocksRunsItsThreeWorkloads() {
        assertEquals(24, PlainScenarios.of(MutantFamily.LOCK).size());
    }

    @ParameterizedTest
    @EnumSource(MutantFamily.class)
    @Tag("long")
    void firstTwoSeedsPass(MutantFamily family) {
        Map<String, Scenario> plain = PlainScenarios.of(family);
        assertNull(Campaign.run(
                        plain,
                        Search.VARIED,
                        Mutants.NONE,
                        Campaign.RunRange.first(2L * plain.size()),
                        1,
                        Progress.NONE)
                .failure());
    }
}
