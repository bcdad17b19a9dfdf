package dev.orrery.scenarios.brittle;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.run.Subject;

/** Creates scenarios of the system {@code brittle}. */
public final class Brittle {
    /** More faults than any of the flaws needs. */
    private static final String FAULTS = """
            faults:
              - pause: {target: {nodes: [n4]}}
                at: 100ms
                for: 50ms
              - kill: {target: {nodes: [n2]}, restart-after: 30ms}
                at: 210ms
              - partition: {target: {nodes: [n5]}}
                at: 220ms
                for: 100ms
              - kill: {target: {nodes: [n3]}, restart-after: 30ms}
                every: 333ms
            """;

    private Brittle() {}

    /** Returns the text of a scenario of one second with this flaw, many clients and many faults. */
    public static String text(String flaw) {
        return """
                name: brittle-%1$s
                system: {name: brittle, options: {flaw: %1$s}}
                duration: 1s
                network: {latency: 1ms..9ms, duplicate: 1%%}
                clock: {drift: 100ppm}
                workload: {name: register, clients: 6, rate: 200/s, mix: {read: 1}, keys: {count: 4}}
                """.formatted(flaw) + FAULTS;
    }

    /** Returns the scenario with this flaw. */
    public static Subject subject(String flaw) {
        return read(text(flaw));
    }

    /** Reads a valid scenario. */
    public static Subject read(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("brittle.yaml", text);
        Scenario scenario = reading.scenario();
        assertNotNull(scenario, () -> text + reading.problems());
        return Subject.of(scenario, text);
    }
}
