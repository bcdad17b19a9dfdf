package dev.orrery.scenarios.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.Signature;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A sweep has one group for each kind of violation, whatever the messages say. */
final class ViolationKindsTest {
    /** The messages of these seeds differ in their nodes, terms and indices, and in which server applied the no-op. */
    @Test
    void failuresOfOneKindFormOneGroupWithSeeds0To2() throws FolderException {
        String scenario = """
                name: outage
                system:
                  name: raft-kv
                  nodes: 3
                  options: {mutant: R16, election-timeout: 30ms..60ms, heartbeat: 10ms, max-entries: 4, pre-vote: false,
                            client-retry: 60ms, async-storage: true}
                duration: 4s
                network: {latency: {distribution: lognormal, median: 1ms, p99: 20ms}, loss: 2%, duplicate: 5%}
                disk: {sync: 1ms..15ms}
                workload: {name: register, clients: 4, think: {distribution: exponential, mean: 15ms}, keys: {count: 2}, timeout: 300ms}
                faults:
                  - {kill: {target: {mode: one}, restart-after: 1ms..100ms, moment: unsynced-write}, every: 50ms..400ms}
                  - {kill: {target: {mode: all}, restart-after: 1ms..50ms}, every: 500ms..1500ms}
                  - {kill: {target: {role: leader}, restart-after: 1ms..200ms}, every: 200ms..800ms}
                  - {disk-slow: {target: {mode: one}, factor: 8}, every: 500ms..900ms, for: 100ms..450ms}
                heal: {at: 2500ms, core: random-quorum, converge-within: 1200ms}
                checks: [state-machine-safety]
                """;

        assertEquals(
                Map.of(new Signature("state-machine-safety", "different-entry"), List.of(0L, 1L, 2L)),
                seedsBySignature(scenario));
    }

    /** With seed 0, the write of the former holder is the last to arrive. With seeds 1 and 2, the next holder overwrites it. */
    @Test
    void twoKindsOfOneCheckFormTwoGroupsWithSeeds0To2() throws FolderException {
        String check = "mutual-exclusion-at-resource";
        String scenario = """
                name: two-holders
                system:
                  name: ricart-agrawala-lock
                  servers: 5
                  options: {mutant: L12, retransmit: 100ms, client-retry: 50ms, checks-lease: true}
                duration: 12s
                network: {latency: 1ms..20ms, loss: 2%, duplicate: 2%}
                disk: {sync: {distribution: lognormal, median: 2ms, p99: 30ms}}
                workload: {name: critical-section, clients: 5, think: 50ms, timeout: 20s, options: {patience: 10s}}
                nemesis: {profile: partitions, swarm: true, intensity: 40%}
                heal: {at: 6s, core: [n1, n2, n3, n4, n5, n6], converge-within: 4s}
                checks: [mutual-exclusion-at-resource]
                """;

        assertEquals(
                Map.of(
                        new Signature(check, "late-write-overwrites"), List.of(0L),
                        new Signature(check, "late-write-overwritten"), List.of(1L, 2L)),
                seedsBySignature(scenario));
    }

    private static Map<Signature, List<Long>> seedsBySignature(String scenario) throws FolderException {
        return new Summary(Sweeps.sweep(scenario, "3", 1))
                .failures().stream().collect(Collectors.toMap(Group::signature, Group::seeds));
    }
}
