package dev.orrery.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.language.keys.FaultKeys;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.result.ExecutedPlan;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault that never fired or touched nothing did not take place, and every other fault did. All runs use seed 1. */
final class FaultWarningTest {
    private static final Map<String, String> SYSTEMS = Map.of(
            "raft", "system: {name: raft-kv, nodes: 3}\nworkload: {name: register, clients: 2, rate: 100/s}",
            "pool", "system: {name: load-balancer, nodes: 3}\nworkload: {name: requests, clients: 2, rate: 100/s}",
            "paxos", "system: {name: multi-paxos-kv, nodes: 3}\nworkload: {name: register, clients: 1, rate: 10/s}",
            "dynamo",
                    "system: {name: dynamo-kv, nodes: 4, options: {conflicts: client-clock}}\nchecks: [no-resurrection]\n"
                            + "workload: {name: register, clients: 1, rate: 100/s, mix: {read: 1, write: 1}}",
            // The client does not start an operation before the run ends.
            "idle",
                    "system: {name: central-lock, servers: 1}\nworkload: {name: critical-section, clients: 1, think: 1h}");

    private static final String UNTOUCHED = """
            idle  | {partition: {target: N2}, at: 1s, for: 1s}              | no message was sent over its links
            raft  | {partition: {block: deliver-and-time-out}, at: 1s, for: 1s} | drops only replies
            raft  | {loss: {percent: 0.0001%}, at: 1s, for: 1s}             | it affected none of the messages
            raft  | {duplicate: {percent: 0%}, at: 1s, for: 1s}             | it affected none of the messages
            idle  | {reorder: {percent: 50%, target: N2}, at: 1s, for: 1s}  | no message was sent over its links
            idle  | {corrupt: {percent: 50%, target: N2}, at: 1s, for: 1s}  | no message was sent over its links
            idle  | {delay: {by: 1s, target: N2}, at: 1s, for: 1s}          | no message was sent over its links
            idle  | {bandwidth: {rate: 1kB/s, target: N2}, at: 1s, for: 1s} | no message was sent over its links
            idle  | {clog: {target: N2}, at: 1s, for: 1s}                   | no message was sent over its links
            idle  | {kill: {target: N2, moment: unsynced-write}, at: 1s}    | n2 never reached the crash point unsynced-write
            pool  | {errors: {target: N2, percent: 0.0001%}, at: 1s, for: 1s} | n2 failed no request
            raft  | {timeout: {target: N2, timer: lease}, at: 1s}           | no timer 'lease' was set on n2, only
            idle  | {disk-slow: {target: N2, factor: 9}, at: 1s, for: 1s}   | n2 did not use the disk
            idle  | {disk-stall: {target: N2}, at: 1s, for: 1s}             | n2 did not use the disk
            idle  | {disk-full: {target: N2}, at: 1s, for: 1s}              | no write on n2 needed more disk space
            idle  | {disk-sync-error: {target: N2}, at: 1s, for: 1s}        | no sync on n2 failed
            idle  | {disk-ignored-sync: {target: N2}, at: 1s, for: 1s}      | no sync on n2 was ignored
            raft  | {disk-torn: {target: N2}, at: 1s, for: 1s}              | n2 did not lose power with an unsynced write
            idle  | {disk-read-error: {target: N2}, at: 1s, for: 1s}        | no disk read on n2 failed
            idle  | {disk-misdirected: {target: N2, percent: 50%}, at: 1s, for: 1s} | no write on n2 was misdirected
            paxos | {add-node: {}, at: 1s}                                  | no server acted on add-node n4
            paxos | {remove-node: {target: N2, leave-after: 1m}, at: 1s}    | no server acted on remove-node n2
            paxos | {transfer-leadership: {target: N2}, at: 1s}             | no server acted on transfer-leadership n2
            """;

    private static final String IGNORED = """
            idle  | {pause: {target: N2}, at: 1s, for: 1s}                  | no message or timer on n2 had to wait
            idle  | {slow: {target: N2, factor: 9}, at: 1s, for: 1s}        | no message or timer on n2 had to wait
            raft  | {clock-skew: {target: N2, by: 1h}, at: 1s, for: 1s}     | n2 did not read the wall clock during
            raft  | {clock-jump: {target: N2, by: 1h}, at: 1s}              | n2 did not read the wall clock after
            raft  | {clock-strobe: {by: 1h, period: 9ms}, at: 1s, for: 1s}  | did not read the wall clock during
            idle  | {clock-drift: {target: N2, by: 9ppm}, at: 1s, for: 1s}  | n2 used no clock and no timer
            raft  | {disk-read-error: {target: N2}, at: 1s, for: 1s}        | no disk read on n2 failed
            raft  | {disk-ignored-sync: {target: N2}, at: 1s, for: 1s}      | n2 lost no unsynced write in a crash
            raft  | {disk-bit-rot: {target: N2}, at: 1s}                    | n2 did not read from the disk
            raft  | {disk-misdirected: {percent: 50%}, at: 1s, for: 1s}     | did not read from the disk
            raft  | {transfer-leadership: {target: {role: leader}}, at: 1s} | was already the leader
            """;

    private static final String WITH_EFFECT = """
            raft   | {partition: {target: N2}, at: 1s, for: 1s}
            dynamo | {partition: {target: {nodes: [c1]}, block: deliver-and-time-out}, at: 1s, for: 1s}
            raft   | {loss: {percent: 20%}, at: 1s, for: 1s}
            raft   | {duplicate: {percent: 20%}, at: 1s, for: 1s}
            raft   | {reorder: {percent: 20%}, at: 1s, for: 1s}
            raft   | {corrupt: {percent: 20%}, at: 1s, for: 1s}
            raft   | {delay: {by: 9ms}, at: 1s, for: 1s}
            raft   | {bandwidth: {rate: 1kB/s}, at: 1s, for: 1s}
            raft   | {clog: {strategy: swizzle}, at: 1s, for: 1s}
            raft   | {kill: {moment: unsynced-write}, at: 1s}
            raft   | {stop: {}, at: 1s}
            raft   | {rolling: {}, at: 1s}
            raft   | {pause: {}, at: 1s, for: 1s}
            raft   | {slow: {factor: 100}, at: 1s, for: 1s}
            pool   | {errors: {target: N2}, at: 1s, for: 1s}
            raft   | {timeout: {target: {role: follower}, timer: election}, at: 1s}
            dynamo | {clock-skew: {target: {nodes: [c1]}, by: 1h}, at: 1s, for: 1s}
            dynamo | {clock-jump: {target: {nodes: [c1]}, by: 1h}, at: 1s}
            dynamo | {clock-strobe: {target: {nodes: [c1]}, by: 1h, period: 9ms}, at: 1s, for: 1s}
            raft   | {clock-drift: {by: 9ppm}, at: 1s, for: 1s}
            raft   | {disk-slow: {factor: 9}, at: 1s, for: 1s}
            raft   | {disk-stall: {}, at: 1s, for: 1s}
            raft   | {disk-full: {}, at: 1s, for: 1s}
            raft   | {disk-read-error: {target: N2}, at: 1s, for: 1s}, {kill: {target: N2, restart-after: 9ms}, at: 1.5s}
            raft   | {disk-sync-error: {}, at: 1s, for: 1s}
            raft   | {disk-ignored-sync: {target: N2}, at: 1s, for: 1s}, {kill: {target: N2}, at: 1.9s}
            raft   | {disk-bit-rot: {target: N2}, at: 1s}, {stop: {target: N2, restart-after: 9ms}, at: 2s}
            raft   | {disk-torn: {target: N2}, at: 1s, for: 1s}, {kill: {target: N2, moment: unsynced-write}, at: 1.1s}
            raft   | {disk-misdirected: {target: N2, percent: 50%}, at: 1s, for: 1s}, {stop: {target: N2, restart-after: 9ms}, at: 2s}
            raft   | {add-node: {}, at: 1s}
            raft   | {remove-node: {target: N2, leave-after: 1m}, at: 1s}
            paxos  | {remove-node: {target: N2, leave-after: 1s}, at: 1s}
            paxos  | {replace-node: {target: N2}, at: 1s}
            raft   | {transfer-leadership: {target: {role: follower}}, at: 1s}
            raft   | {partition: {target: N2}, at: 1s, for: 1s}, {partition: {target: N2}, at: 1.2s, for: 500ms}
            """;

    private static ExecutedPlan run(String system, String faults, String more) throws IOException {
        String text = "name: x\nduration: 3s\n" + SYSTEMS.get(system) + "\nfaults: ["
                + faults.replace("N2", "{nodes: [n2]}") + "]\n" + more;
        ScenarioReader.Reading reading = ScenarioReader.read("x", text);
        assertNotNull(reading.scenario(), reading.problems()::toString);
        return Runs.run(Subject.of(reading.scenario(), text), new Seed(1), RunOptions.DEFAULT)
                .result()
                .plan();
    }

    private static List<String> warnings(String system, String faults, String more) throws IOException {
        return run(system, faults, more).warnings(FaultWarning.Topic.FAULT).stream()
                .map(FaultWarning::text)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = UNTOUCHED)
    void faultThatTouchedNothingDidNotTakePlace(String system, String fault, String reason) throws IOException {
        List<FaultWarning> omitted = run(system, fault, "").warnings(FaultWarning.Topic.FAULT);
        assertEquals(
                List.of("faults.0"), omitted.stream().map(FaultWarning::key).toList());
        assertFalse(omitted.getFirst().fired());
        assertTrue(omitted.getFirst().reason().contains(reason), omitted::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = IGNORED)
    void ignoredFaultTookPlaceWithoutAnEffect(String system, String fault, String reason) throws IOException {
        ExecutedPlan plan = run(system, fault, "");
        assertEquals(List.of(), plan.warnings(FaultWarning.Topic.FAULT));
        assertEquals(List.of(), plan.effective());
        assertTrue(plan.warnings(FaultWarning.Topic.STEP).getFirst().reason().contains(reason), plan::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = WITH_EFFECT)
    void faultWithAnEffectTookPlace(String system, String faults) throws IOException {
        ExecutedPlan plan = run(system, faults, "");
        assertTrue(
                !plan.steps().isEmpty()
                        && plan.warnings(FaultWarning.Topic.FAULT).isEmpty(),
                plan::toString);
    }

    @Test
    void tablesCoverEveryKindOfFault() {
        // A reset needs native programs, so ConnectionResetTest has both of its cases.
        List<String> kinds = FaultKeys.kinds().stream()
                .map(kind -> kind.name())
                .filter(kind -> !kind.equals("reset"))
                .toList();
        assertEquals(
                List.of(),
                kinds.stream()
                        .filter(kind -> !WITH_EFFECT.contains("{" + kind + ":"))
                        .toList());
        assertEquals(
                List.of("stop", "rolling", "replace-node"),
                kinds.stream()
                        .filter(kind -> !(UNTOUCHED + IGNORED).contains("{" + kind + ":"))
                        .toList(),
                "only faults that always have an effect when they fire may be missing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {kill: {target: N2}, at: 1s}, {stop: {target: N2}, at: 2s} | stop at 2s (faults.1) did not take place: n2 is down
            {kill: {}, when: {event: leader-elected, term: 99}}      | kill (faults.0) did not take place: no node reported event leader-elected, term == 99
            {kill: {}, when: {event: leader-elected, after: 2.99s}}  | kill (faults.0) did not take place: the run ended at 3s, before it was due
            """)
    void faultThatNeverFiredDidNotTakePlace(String faults, String warning) throws IOException {
        assertEquals(List.of(warning), warnings("raft", faults, ""));
    }

    @Test
    void faultThatIsDueAfterTheHealDidNotTakePlace() throws IOException {
        assertEquals(
                List.of("kill every 1s (faults.0) did not take place: the faults were healed at 1s, before it was due"),
                warnings("raft", "{kill: {}, every: {period: 1s, first: 2s}}", "heal: {at: 1s}"));
    }

    @Test
    void repeatedFaultWaitsForItsRoleWithoutAWarning() throws IOException {
        ExecutedPlan plan =
                run("raft", "{pause: {target: {role: leader}}, every: {period: 1s, first: 1ms}, for: 50ms}", "");
        assertEquals(List.of(), plan.warnings(FaultWarning.Topic.FAULT));
        assertEquals(List.of(), plan.skipped());
    }

    @Test
    void randomFaultsGiveNoWarning() throws IOException {
        ExecutedPlan plan = run("raft", "", "nemesis: {profile: clocks, swarm: false, intensity: 90%}");
        assertTrue(
                !plan.steps().isEmpty()
                        && plan.warnings(FaultWarning.Topic.FAULT).isEmpty(),
                plan::toString);
    }

    @Test
    void huntGivesNoWarning() throws IOException {
        String idle = "{clock-jump: {by: 1h}, at: 1ms}, ".repeat(8);
        ExecutedPlan plan = run("raft", idle, "hunt: true");
        assertTrue(plan.steps().stream().anyMatch(step -> step.kind().equals("clock-jump")), plan::toString);
        assertEquals(List.of(), plan.warnings(FaultWarning.Topic.FAULT));
    }

    @Test
    void faultsAfterAViolationGiveNoWarning() throws IOException {
        String wipeAll = "{kill: {target: {mode: all}, disk: wipe, restart-after: 9ms}, at: 1s}";
        ExecutedPlan plan = run("raft", wipeAll + ", {pause: {}, at: 2.9s, for: 50ms}", "");
        assertEquals(1, plan.steps().size(), "the run stops before the pause");
        assertEquals(List.of(), plan.warnings(FaultWarning.Topic.FAULT));
    }
}
