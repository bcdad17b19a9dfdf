package dev.orrery.scenarios.language.keys;

import static dev.orrery.scenarios.language.keys.KeyEffects.meaning;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every key of the scenario language has an effect on the scenario that is read. */
final class KeyEffectsTest {

    static List<KeyEffects.Effect> effects() {
        return KeyEffects.all();
    }

    @ParameterizedTest
    @MethodSource("effects")
    void everyKeyHasAnEffectOnTheScenario(KeyEffects.Effect effect) {
        assertNotEquals(meaning(effect.one()), meaning(effect.other()), effect.one());
    }

    @Test
    void examplesOfAllKeysAreValid() {
        for (Shape<?> shape : KeyTable.shapes()) {
            for (Key<?, ?> key : KeyTable.keys(shape)) {
                key.examples().forEach(example -> meaning(KeyEffects.scenario(shape, key, example)));
            }
        }
    }

    @Test
    void keysHaveDescriptionsAndExamples() {
        for (Shape<?> shape : KeyTable.shapes()) {
            for (Key<?, ?> key : KeyTable.keys(shape)) {
                String where = shape.name() + "." + key.name();
                assertTrue(key.description().endsWith("."), where);
                boolean tag = key.name().equals("distribution") && shape.name().startsWith("distribution ");
                assertTrue(tag || key.examples().size() >= 2, where);
                assertTrue(
                        key.isRequired()
                                || key.defaultValue() != null
                                || !key.defaultDescription().isEmpty()
                                || !shape.alternatives(key).isEmpty(),
                        where + " says what it is when it is left out");
            }
        }
    }

    @Test
    void writtenScenarioReadsBackAsEqual() {
        for (KeyEffects.Effect effect : effects()) {
            Scenario scenario = meaning(effect.one());
            String written = ScenarioWriter.write(scenario);
            assertEquals(scenario, meaning(written), written);
        }
    }
}
