package dev.orrery.scenarios.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import dev.orrery.scenarios.ClientZones;
import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScenarioEditsTest {
    private static final Scenario ZONES = read("""
            name: zones
            system: {name: raft-kv, nodes: [{name: n1, zone: a}, {name: n2, zone: b}, {name: n3, zone: b}]}
            network: {distances: [{between: [a, b], latency: 30ms}]}
            workload: {name: register, zones: {a: 3, b: 3}}
            faults: [{partition: {shape: zone, target: {zone: a}}, at: 1s, for: 1s}]
            """);

    private static Scenario read(String text) {
        Scenario scenario = ScenarioReader.read("test", text).scenario();
        assertNotNull(scenario, text);
        return scenario;
    }

    @Test
    void scenarioStaysValidWithoutTheServersOfAZone() {
        Scenario smaller = NodeRemoval.withoutNodes(
                ZONES.withSystem(ZONES.system().withNodes(ZONES.system().nodes().subList(1, 3))), List.of("n1"));
        assertEquals(smaller, read(ScenarioWriter.write(smaller)));
        assertEquals(ZONES.faults(), smaller.faults());
    }

    @Test
    void scenarioStaysValidWithoutTheClientsOfAZone() {
        Scenario smaller = NodeRemoval.withClients(ZONES, 2);
        assertEquals(
                new ClientZones(List.of("a"), List.of(2)), smaller.workload().zones());
        assertEquals(smaller, read(ScenarioWriter.write(smaller)));
    }

    @Test
    void faultOfAZoneWithoutNodesIsRemoved() {
        Scenario none = ZONES.withWorkload(ZONES.workload().withZones(ClientZones.NONE));
        Scenario smaller = NodeRemoval.withoutNodes(
                none.withSystem(none.system().withNodes(none.system().nodes().subList(1, 3))), List.of("n1"));
        assertEquals(List.of(), smaller.faults().faults());
        assertEquals(List.of(), smaller.network().distances());
        assertEquals(smaller, read(ScenarioWriter.write(smaller)));
    }
}
