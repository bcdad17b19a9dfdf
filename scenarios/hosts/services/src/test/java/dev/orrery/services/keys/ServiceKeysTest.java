package dev.orrery.services.keys;

import static dev.orrery.scenarios.language.keys.KeyEffects.meaning;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.KeyEffects;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every key of a scenario with services has an effect on the scenario that is read. */
final class ServiceKeysTest {

    @Test
    @Tag("slow")
    void keysOfServicesHaveAnEffectAndReadBack() {
        Map<String, List<String>> examples = KeyEffects.examplesOfKinds();

        assertTrue(examples.containsKey("service.command"), examples.keySet()::toString);
        examples.forEach((key, texts) -> {
            List<Scenario> scenarios = texts.stream().map(KeyEffects::meaning).toList();
            assertEquals(scenarios.size(), scenarios.stream().distinct().count(), key);
            scenarios.forEach(scenario -> assertEquals(scenario, meaning(ScenarioWriter.write(scenario))));
        });
    }
}
