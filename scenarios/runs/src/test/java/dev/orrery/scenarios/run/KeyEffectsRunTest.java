package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.KeyEffects;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.SetupException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every key of the scenario language has an effect: two values give two different runs, or different verdicts. */
@Tag("long")
final class KeyEffectsRunTest {

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.language.keys.KeyEffects#all")
    void everyKeyHasAnEffectOnTheRun(KeyEffects.Effect effect) {
        try {
            assertFalse(outcome(effect.one()).isLike(outcome(effect.other())), effect + " is read and changes nothing");
        } catch (SetupException needsARealServer) {
            abort(needsARealServer.getMessage());
        }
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
