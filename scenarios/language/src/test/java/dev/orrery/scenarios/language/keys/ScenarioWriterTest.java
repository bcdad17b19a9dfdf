package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Written fault plans and scenarios read back as equal. */
final class ScenarioWriterTest {

    private static final String REST = """
            name: plan
            system: {name: raft-kv}
            workload: {name: register}
            """;

    static List<Key<PlannedFault, Fault>> kinds() {
        return FaultKeys.kinds();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void everyKindOfFaultReadsBackAsEqual(Key<PlannedFault, Fault> kind) {
        for (String example : kind.examples()) {
            String rest = switch (kind.name()) {
                case "errors" -> "name: plan\nsystem: load-balancer\nworkload: requests\n";
                case "reset" -> "name: plan\nsystem: {name: real-redis, nodes: [n1, n2]}\nworkload: register\n";
                default -> REST;
            };
            String text = rest + "faults: [{" + kind.name() + ": " + example + ", " + kind.exampleSiblings() + "}]\n";
            FaultPlan plan = plan(text);
            assertEquals(plan, plan(rest + ScenarioWriter.faults(plan)), text);
        }
    }

    @Test
    void faultPlanIsWrittenAsAReadableList() {
        assertEquals("""
                faults:
                  - partition: {shape: groups, block: queue, groups: [[n1, n2], [n3]]}
                    at: 1.5s
                    for: 4s
                  - kill: {target: {nodes: [n1]}, restart-after: 1s..5s}
                    at: 10s
                """, ScenarioWriter.faults(plan(REST + """
                        faults:
                          - partition: {shape: groups, block: queue, groups: [[n1, n2], [n3]], direction: both}
                            at: 1500ms
                            for: 4s
                          - kill: {target: {nodes: [n1]}, restart-after: 1000ms..5s, disk: lose-unsynced}
                            at: 10s
                        """)));
    }

    @Test
    void emptyFaultPlanIsWrittenAsEmptyText() {
        assertEquals("", ScenarioWriter.faults(FaultPlan.NONE));
    }

    /** Without a CPU, the cores of a server would be an error. */
    @Test
    void scenarioWhoseCpuWasRemovedReadsBackAsEqual() {
        String text = """
                name: plan
                system: {name: dynamo-kv, nodes: [{name: big, weight: 4, cores: 8}, n2, n3]}
                cpu: {service-time: 1ms}
                workload: {name: mv-register}
                """;
        Scenario without = scenario(text).withCpu(Optional.empty());
        assertEquals(without, scenario(ScenarioWriter.write(without)));
    }

    private static FaultPlan plan(String text) {
        return scenario(text).faults();
    }

    private static Scenario scenario(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("plan.yaml", text);
        Scenario scenario = reading.scenario();
        assertNotNull(scenario, () -> text + reading.problems());
        return scenario;
    }
}
