package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.KeyEffects;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every key of the scenario language has an effect: two values give two different runs, or different verdicts. */
final class KeyEffectsRunTest {

    @Test
    void everyKeyHasAnEffectOnTheRun() {
        List<String> without = new ArrayList<>();
        for (KeyEffects.Effect effect : KeyEffects.all()) {
            if (outcome(effect.one()).isLike(outcome(effect.other()))) {
                without.add(effect.key());
            }
        }
        assertEquals(List.of(), without, "keys that are read and change nothing");
    }

    /** The visible result of a run, which must change with the key. */
    private record Outcome(Scenario named, RunResult result, List<Operation> history) {

        boolean isLike(Outcome other) {
            return result.extent().digest() == other.result.extent().digest()
                    && named.name().equals(other.named.name())
                    && named.description().equals(other.named.description())
                    && result.outcome().equals(other.result.outcome())
                    && result.checks().equals(other.result.checks())
                    && result.goals().equals(other.result.goals())
                    && result.thresholds().equals(other.result.thresholds())
                    && history.equals(other.history);
        }
    }

    private static Outcome outcome(String text) {
        Scenario scenario = KeyEffects.read(text).scenario();
        assertNotNull(scenario, text);
        Seed seed = scenario.seed().orElse(new Seed(1));
        // Without the recorded order of effects, so that a limit of a check's search has an effect.
        FinishedRun run = Runs.run(Subject.of(scenario, text), seed, RunOptions.LEAN.blind(true));
        return new Outcome(scenario, run.result(), run.history().operations());
    }
}
