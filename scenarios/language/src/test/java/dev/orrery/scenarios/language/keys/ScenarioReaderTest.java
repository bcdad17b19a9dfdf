package dev.orrery.scenarios.language.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.Problem;
import dev.orrery.sim.fault.NetworkFault;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.DurationRange;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Valid scenarios are read correctly, and invalid ones give helpful errors. */
final class ScenarioReaderTest {

    private static final String MINIMAL = """
            name: least
            system: {name: raft-kv}
            workload: {name: register}
            """;

    @Test
    void missingKeysHaveTheirDefaults() {
        Scenario scenario = valid(MINIMAL);
        assertEquals("least", scenario.name());
        assertEquals(Optional.empty(), scenario.seed());
        assertEquals(60_000_000_000L, scenario.duration());
        assertEquals(5, scenario.system().nodes().size());
        assertEquals(Distribution.constant(1_000_000), scenario.network().latency());
        assertEquals(scenario.workload().provider().mix(), scenario.workload().mix());
        assertTrue(scenario.checks().size() > 1, "those of the system and of the workload");
        assertEquals(Optional.empty(), scenario.expectedFailure());
    }

    @Test
    void faultIsReadWithTargetAndTiming() {
        Scenario scenario = valid(MINIMAL + """
                faults:
                  - partition: {shape: isolate, target: {role: leader}}
                    every: 10s
                    for: 1s..4s
                """);
        assertEquals(
                List.of(new PlannedFault(
                        new NetworkFault.Partition(NetworkFault.Partition.Shape.ISOLATE, Target.role("leader")),
                        new Timing.Every(new DurationRange(10_000_000_000L, 10_000_000_000L)),
                        new DurationRange(1_000_000_000, 4_000_000_000L))),
                scenario.faults().faults());
    }

    @Test
    void largestSeedAndMaximumNumberOfNodesAreAccepted() {
        Scenario scenario = valid("""
                name: most
                seed: 18446744073709551615
                system: {name: raft-kv, nodes: 10000}
                workload: {name: register}
                """);
        assertEquals(Optional.of(new Seed(-1)), scenario.seed());
        assertEquals(SystemSpec.MAX_NODES, scenario.system().nodes().size());
    }

    @Test
    void weightsOfOperationsMayBePercentages() {
        String text = "name: x\nsystem: {name: raft-kv}\nworkload: {name: register, mix: {read: %s, write: %s}}";
        assertEquals(
                valid(text.formatted("80", "20")).workload().mix(),
                valid(text.formatted("80%", "20 %")).workload().mix());
    }

    @Test
    void nearestNameOfAServerIsSuggested() {
        assertEquals(
                List.of(
                        "2:33 S029 a name has at most 64 lower-case letters, digits and hyphens, and starts with a letter"
                                + " (db-1)"),
                problems("name: x\nsystem: {name: raft-kv, nodes: [db_1]}\nworkload: {name: register}"));
    }

    @Test
    void allErrorsAreReportedInTheOrderOfTheFile() {
        assertEquals(
                List.of(
                        "1:7 S029 a name has at most 64 lower-case letters, digits and hyphens, and starts with a"
                                + " letter (bad-name)",
                        "2:31 S020 '0' is out of range: it must be from 1 to 10000",
                        "3:1 S014 unknown key 'duratoin' (duration)",
                        "4:34 S022 '200' is not a rate: use an integer, a slash and a time unit, such as"
                                + " 200/s, or 30/m for a low rate (200/s)",
                        "6:5 S039 unknown fault 'partion' (partition)",
                        "7:9 S019 '5' has no unit: add one of ns us ms s m h, such as 5ms or 5s"),
                problems("""
                        name: Bad Name
                        system: {name: raft-kv,nodes: 0}
                        duratoin: 5s
                        workload: {name: register, rate: 200}
                        faults:
                          - partion: {}
                            at: 5
                        """));
    }

    @Test
    void emptyFileIsReported() throws IOException {
        assertEquals(List.of("1:1 S001 the file is empty"), problems(""));
    }

    @Test
    void binaryFileIsReported() throws IOException {
        byte[] elf = {0x7F, 'E', 'L', 'F', 2, 1, 1, 0, 0, 0, (byte) 0xFF, (byte) 0xFE};
        ScenarioReader.Reading reading = ScenarioReader.read("a.out", new ByteArrayInputStream(elf));
        assertNull(reading.scenario());
        assertEquals("S003", reading.errors().get(0).code().id());
    }

    @Test
    void tooLargeFileIsRefused() throws IOException {
        ScenarioReader.Reading reading =
                ScenarioReader.read("big.yaml", new ByteArrayInputStream(new byte[10_000_000]));
        assertEquals(List.of("1:1 S002 the file is larger than 1 MiB"), text(reading));
    }

    @Test
    void deepNestingIsRefused() {
        assertEquals(List.of("1:70 S007 nested more than 64 levels deep"), problems("name: " + "[".repeat(100_000)));
    }

    @Test
    void duplicateKeyIsReportedWithBothPositions() {
        assertEquals(
                List.of("2:1 S015 the key 'name' is given twice, first at 1:1"),
                problems("name:\ta\nname: b\nsystem: {name: raft-kv}\nworkload: {name: register}\n"));
    }

    @Test
    void keysThatBelongToAnOuterMappingAreReportedWithTheirPlace() {
        assertEquals(
                List.of("7:7 S014 'at' and 'for' belong at the same level as 'partition': unindent them by 2 spaces"),
                problems(MINIMAL + """
                        faults:
                          - partition:
                              target: {nodes: [n1]}
                              at: 1s
                              for: 1s
                        """));
        assertEquals(
                List.of("3:28 S014 'duration' belongs at the same level as 'workload', not inside it"),
                problems("name: least\nsystem: {name: raft-kv}\nworkload: {name: register, duration: 5s}\n"));
    }

    @Test
    void keyThatBelongsToAnInnerMappingIsReportedWithItsPlace() {
        assertEquals(
                List.of("4:1 S014 'clients' belongs under 'workload': move it there"),
                problems(MINIMAL + "clients: 5\n"));
    }

    @Test
    void descriptionCutAtNumberSignGivesWarning() {
        assertEquals(
                List.of("4:14 W008 the description ends here, because # starts a comment: put the string in quotes"),
                problems(MINIMAL + "description: Ticket #123\n"));
        assertEquals(List.of(), problems(MINIMAL + "description: Ticket # 123\n"));
        assertEquals(List.of(), problems(MINIMAL + "description: \"Ticket #123\"\n"));
    }

    @Test
    void invalidNameGetsAValidSuggestion() {
        assertTrue(problems("name: Caf\u00e9 No_2\nsystem: {name: raft-kv}\nworkload: {name: register}\n")
                .get(0)
                .endsWith("(cafe-no-2)"));
    }

    @Test
    void durationsOutOfRangeAreRefused() {
        assertEquals(
                List.of("4:11 S019 '-5s' is negative: a duration must be at least 0"),
                problems(MINIMAL + "duration: -5s"));
        assertEquals(
                List.of("4:11 S019 '300000000000h' is too long: the maximum is 9223372036.854775807s (292 years)"),
                problems(MINIMAL + "duration: 300000000000h"));
        assertEquals(
                List.of("4:11 S019 'duration' must be at most 720h, not 1000h"), problems(MINIMAL + "duration: 1000h"));
        assertEquals(List.of("4:11 S019 '0s' must be greater than 0"), problems(MINIMAL + "duration: 0s"));
    }

    @Test
    void seedsOverSixtyFourBitsAreRefused() {
        assertEquals(
                List.of("4:7 S026 seed '18446744073709551616' needs more than 64 bits"),
                problems(MINIMAL + "seed: 18446744073709551616"));
        assertEquals(
                List.of("4:7 S026 seed '0x10000000000000000' needs more than 64 bits"),
                problems(MINIMAL + "seed: 0x10000000000000000"));
    }

    @Test
    void numberOfNodesOutOfRangeIsRefused() {
        assertEquals(
                List.of("2:32 S020 '10001' is out of range: it must be from 1 to 10000"),
                problems("name: x\nsystem: {name: raft-kv, nodes: 10001}\nworkload: {name: register}"));
        assertEquals(
                List.of("2:32 S041 the list is empty: expected a list of nodes"),
                problems("name: x\nsystem: {name: raft-kv, nodes: []}\nworkload: {name: register}"));
    }

    @Test
    void duplicateAndReservedNodeNamesAreRefused() {
        assertEquals(
                List.of(
                        "2:41 S040 the node 'n1' is given twice",
                        "2:45 S029 'c1' is a reserved name: names such as c1 belong to clients"),
                problems("name: x\nsystem: {name: raft-kv, nodes: [n1, n2, n1, c1]}\nworkload: {name: register}"));
    }

    @Test
    void unknownNamesGetSuggestions() {
        assertEquals(
                List.of("2:16 S030 unknown system 'raft', which is neither built in nor on the CLASSPATH (raft-kv)"),
                problems("name: x\nsystem: {name: raft}\nworkload: {name: register}"));
        assertEquals(
                List.of("3:18 S036 unknown workload 'registre' (register)"),
                problems("name: x\nsystem: {name: raft-kv}\nworkload: {name: registre}"));
        assertEquals(
                List.of("4:10 S037 unknown check 'linearisable' (linearizable)"),
                problems(MINIMAL + "checks: [linearisable]"));
        assertEquals(
                List.of("4:9 S034 unknown event 'leader-elect' (leader-elected)"),
                problems(MINIMAL + "goals: [leader-elect]"));
        assertEquals(
                List.of("2:35 S038 unknown system option 'heartbeats' (heartbeat)"),
                problems("name: x\nsystem: {name: raft-kv, options: {heartbeats: 1s}}\nworkload: {name: register}"));
        assertEquals(
                List.of("2:46 S048 heartbeat: '1' has no unit: add one of ns us ms s m h, such as 1ms or 1s"),
                problems("name: x\nsystem: {name: raft-kv, options: {heartbeat: 1}}\nworkload: {name: register}"));
    }

    @Test
    void faultWithUnknownNodeZoneRoleOrEventIsRefused() {
        assertEquals(
                List.of("4:36 S031 unknown node 'n9'; known: n1, n2, n3, n4, n5, c1, c2, c3, c4, c5"),
                fault("{pause: {target: {nodes: [n9]}}, at: 1s, for: 1s}"));
        assertEquals(
                List.of("4:34 S032 unknown zone 'a'; there are none"),
                fault("{pause: {target: {zone: a}}, at: 1s, for: 1s}"));
        assertEquals(
                List.of("4:34 S033 unknown role 'leadr' (leader)"),
                fault("{pause: {target: {role: leadr}}, at: 1s, for: 1s}"));
        assertEquals(
                List.of("4:45 S034 unknown event 'leader-electd' (leader-elected)"),
                fault("{pause: {}, for: 1s, when: {event: leader-electd}}"));
    }

    @Test
    void zonesOfClientsNeedAServerADistanceOrAFault() {
        assertEquals(List.of("3:34 S032 unknown zone 'west'; known: a, b"), withClients("zone: west", ""));
        assertEquals(
                List.of("4:22 S056 no distance between a and b, b and west: add each pair to 'network.distances'"),
                withClients("zone: west", "network: {distances: [{between: [west, a], latency: 9ms}]}"));
        assertEquals(
                List.of(),
                withClients(
                        "zone: west", "faults: [{partition: {shape: zone, target: {zone: west}}, at: 1s, for: 1s}]"));
        assertEquals(
                List.of(
                        "4:10 S051 the zone 'west' has only clients, so only a partition with the shape zone can affect it"),
                withClients("zone: west", "faults: [{kill: {target: {zone: west}, restart-after: 1s}, at: 1s}]"));
    }

    @Test
    void numbersOfClientsInZonesMustFit() {
        assertEquals(
                List.of("3:35 S020 the zones have 6 clients in total, but 'clients' is 8: correct one of them, or"
                        + " omit 'clients'"),
                withClients("zones: {a: 4, b: 2}, clients: 8", ""));
        assertEquals(
                List.of("3:47 S020 'clients' is 1, too few for 2 zones: increase it, or list fewer zones"),
                withClients("clients: 1, zones: [a, b]", ""));
        assertEquals(
                List.of("3:35 S020 the zones have 120000 clients in total, but the maximum is 100000"),
                withClients("zones: {a: 60000, b: 60000}", ""));
    }

    @Test
    void driverSettingsThatASystemDoesNotSupportAreRefused() {
        assertEquals(
                List.of("3:53 S048 'hedging' has no effect with raft-kv, where only the leader responds: remove it"),
                withDriver("raft-kv", "hedging: {delay: 5ms}"));
        assertEquals(
                List.of("3:69 S048 dynamo-kv has no leader: write random, round-robin, sticky or nearest"),
                withDriver("dynamo-kv", "load-balancing: leader"));
        assertEquals(
                List.of("3:52 S048 the clients of redlock have no driver to configure: remove 'driver'"),
                withDriver("redlock", "max-pool-size: 2").stream()
                        .filter(problem -> problem.contains("driver"))
                        .toList());
    }

    @Test
    void driverSettingsWithoutEffectAreRefused() {
        assertEquals(
                List.of("3:52 S019 the 'hedging' delay must be less than the request timeout, 500ms, not 2s"),
                withDriver("dynamo-kv", "hedging: {delay: 2s}"));
        assertEquals(
                List.of("3:69 S021 '0%' must be greater than 0%: write max-attempts: 1 for no retries"),
                withDriver("raft-kv", "retry: {budget: 0%}"));
        assertEquals(
                List.of("3:68 S020 '0' is out of range: it must be from 1 to 100000"),
                withDriver("raft-kv", "max-pool-size: 0"));
    }

    private static List<String> withDriver(String system, String driver) {
        return problems("name: clients\nsystem: {name: " + system + ", nodes: 3}\n"
                + "workload: {name: register, mix: {read: 1}, driver: {" + driver + "}}\n");
    }

    private static List<String> withClients(String keys, String more) {
        return problems("name: clients\nsystem: {name: raft-kv, nodes: [{name: n1, zone: a}, {name: n2, zone: b}]}\n"
                + "workload: {name: register, " + keys + "}\n" + more + "\n");
    }

    @Test
    void missingIndentationIsReported() {
        assertEquals(
                List.of(
                        "6:5 S014 'target' belongs under 'partition': indent it further, or write partition: {target: …}"),
                problems(MINIMAL + """
                        faults:
                          - partition:
                            target: {role: leader}
                            at: 1s
                            for: 1s
                        """));
    }

    @Test
    void mistypedTargetGetsASuggestion() {
        assertEquals(
                List.of("S017 expected a mapping, found a string: write {role: leader}"),
                codes(fault("{kill: {target: leadr}, at: 1s}")));
        assertEquals("S031", codes(fault("{kill: {target: n9}, at: 1s}")).get(0).substring(0, 4));
    }

    @Test
    void percentageOfLessThanOneNodeIsRefused() {
        assertEquals(
                List.of("S051 19 % of 5 nodes is less than one node"),
                codes(fault("{kill: {target: {mode: fixed-percent, value: 19}}, at: 1s}")));
        assertEquals(List.of(), fault("{kill: {target: {mode: fixed-percent, value: 20}}, at: 1s}"));
    }

    @Test
    void deliveryMayNameAServerThatJoinsLater() {
        String joining = MINIMAL
                + "faults: [{add-node: {name: n9}, at: 1s}]\nnetwork: {deliveries: [{from: n1, to: %s, kind:"
                + " AppendEntries, number: 1, lost: true}]}";
        assertEquals(List.of(), problems(joining.formatted("n9")));
        assertEquals(1, problems(joining.formatted("n8")).size());
    }

    @Test
    void invalidTriggerConditionsAreRefused() {
        assertEquals(
                List.of("S014 unknown key 'trem' (term)"),
                codes(fault("{pause: {}, for: 1s, when: {event: leader-elected, trem: '>= 2'}}")));
        assertEquals(
                List.of("S050 '>= two' is not a comparison: write an integer, or a comparison in quotes, such as"
                        + " \">= 2\""),
                codes(fault("{pause: {}, for: 1s, when: {event: leader-elected, term: '>= two'}}")));
        assertEquals(
                List.of("S018 one of these keys is required: event, role, state"),
                codes(fault("{pause: {}, for: 1s, when: {after: 1s}}")));
    }

    @Test
    void partitionThatCutsNoLinkIsRefused() {
        assertEquals(
                List.of("W021 a single group with all servers does not partition anything"),
                codes(fault("{partition: {shape: groups, groups: [[n1, n2, n3, n4, n5]]}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("S040 '[n1]' is given twice"),
                codes(fault("{partition: {shape: groups, groups: [[n1], [n1]]}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("S040 'n1' is given twice"),
                codes(fault("{partition: {shape: groups, groups: [[n1, n1]]}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("W021 a partition needs at least two servers"),
                codes(problems("name: x\nsystem: {name: raft-kv, nodes: 1}\nworkload: {name: register}\n"
                        + "faults: [{partition: {}, at: 1s, for: 1s}]")));
    }

    @Test
    void faultOrHealAfterTheEndIsRefused() {
        assertEquals(
                List.of("S044 2m is not before the end of the run at 1m"),
                codes(fault("{pause: {}, at: 120s, for: 1s}")));
        assertEquals(
                List.of("S044 the first occurrence would be at 2m, but the run ends at 1m"),
                codes(fault("{pause: {}, every: 2m, for: 1s}")));
        assertEquals(
                List.of("S044 30s is after the heal, which is at 20s"),
                codes(problems(MINIMAL + "heal: {at: 20s}\nfaults: [{pause: {}, at: 30s, for: 1s}]")));
        assertEquals(
                List.of("S044 1m is not before the end of the run at 1m"),
                codes(problems(MINIMAL + "heal: {at: 60s}")));
    }

    @Test
    void keyWithoutEffectIsRefused() {
        assertEquals(
                List.of("S043 'for' has no effect: the fault 'rolling' is instantaneous"),
                codes(fault("{rolling: {}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("S043 'groups' has an effect only with the shape groups"),
                codes(fault("{partition: {shape: halves, groups: [[n1]]}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("S043 'value' has an effect only with the mode fixed or fixed-percent"),
                codes(fault("{pause: {target: {value: 2}}, at: 1s, for: 1s}")));
        assertEquals(
                List.of("S043 'hot' has an effect only with the hotspot distribution"),
                codes(problems("name: x\nsystem: {name: raft-kv}\nworkload: {name: register, keys: {hot: 2}}")));
        assertEquals(
                List.of("S043 the target 'reporter' requires 'when', which selects the event to be reported"),
                codes(fault("{pause: {target: {reporter: true}}, at: 1s, for: 1s}")));
    }

    @Test
    void keysThatExcludeEachOtherAreRefused() {
        assertEquals(
                List.of("S042 'when' and 'at' are mutually exclusive"),
                codes(fault("{pause: {}, at: 1s, when: {role: leader}, for: 1s}")));
        assertEquals(
                List.of("S042 'think' and 'rate' are mutually exclusive"),
                codes(problems("name: x\nsystem: {name: raft-kv}\nworkload: {name: register, rate: 1/s, think: 1s}")));
        assertEquals(
                List.of("S018 one of these keys is required: at, every, when"), codes(fault("{pause: {}, for: 1s}")));
    }

    @Test
    void expectedFailureMustBeAmongTheChecks() {
        assertEquals(
                List.of("S046 unknown expectation 'election-saftey' (election-safety)"),
                codes(problems(MINIMAL + "expect: election-saftey")));
        assertEquals(
                List.of("S046 'election-safety' is not among this scenario's 'checks': add it there"),
                codes(problems(MINIMAL + "checks: [linearizable]\nexpect: election-safety")));
        assertEquals(
                Optional.of("availability"),
                valid(MINIMAL + "heal: {at: 50s}\nexpect: availability").expectedFailure());
    }

    @Test
    void standingChecksCanBeListed() {
        Scenario alone = valid(MINIMAL + "heal: {at: 50s}\nchecks: [availability]");
        assertEquals(List.of(), alone.checks());
        assertTrue(ScenarioWriter.write(alone).contains("checks: [availability]"), () -> ScenarioWriter.write(alone));
        assertEquals(
                1,
                valid(MINIMAL + "heal: {at: 50s}\nchecks: [linearizable, convergence]")
                        .checks()
                        .size());
        assertEquals(
                List.of("S037 'availability' is checked only after a heal: add 'heal: {at: …}'"),
                codes(problems(MINIMAL + "checks: [availability]")));
    }

    @Test
    void invalidThresholdsAreRefused() {
        assertEquals(
                List.of("S047 '500ms' is not a limit: write a comparison and a limit in quotes, such as \"< 500ms\""),
                codes(problems(MINIMAL + "thresholds: {op-latency.p99: 500ms}")));
        assertEquals(
                List.of("S047 '5' has no unit: add one of ns us ms s m h, such as 5ms or 5s"),
                codes(problems(MINIMAL + "thresholds: {unavailable: '< 5'}")));
        assertEquals(
                List.of("S047 unknown metric 'op-latency.maen' (op-latency.mean)"),
                codes(problems(MINIMAL + "thresholds: {op-latency.maen: '< 5s'}")));
    }

    @Test
    void unknownSystemDoesNotHideOrCauseOtherErrors() {
        assertEquals(
                List.of("S030", "S019"),
                problems("""
                        name: x
                        system: {name: zab}
                        duration: 5
                        workload: {name: register, mix: {read: 1}}
                        faults: [{pause: {target: {role: chairman}}, at: 1s, for: 1s}]
                        checks: [whatever]
                        goals: [anything]
                        expect: something
                        """).stream().map(problem -> problem.split(" ", -1)[1]).toList());
    }

    @Test
    void addedNodesCanBeTargets() {
        Scenario scenario = valid(MINIMAL + """
                faults:
                  - add-node: {}
                    at: 1s
                  - add-node: {name: spare}
                    at: 2s
                  - pause: {target: {nodes: [n6, spare]}}
                    at: 3s
                    for: 1s
                """);
        assertEquals(3, scenario.faults().faults().size());
        assertEquals(List.of("S040 node 'n5' already exists"), codes(fault("{add-node: {name: n5}, at: 1s}")));
    }

    @Test
    void scenarioWithWarningsIsValid() {
        ScenarioReader.Reading reading = ScenarioReader.read("odd.yaml", MINIMAL + """
                heal: {at: 58s, core: [n1]}
                faults:
                  - pause: {}
                    every: 1s
                    for: 2s
                """);
        assertNotNull(reading.scenario());
        assertEquals(List.of(), reading.errors());
        assertEquals(
                List.of("W003", "W001"),
                reading.warnings().stream().map(problem -> problem.code().id()).toList());
    }

    @Test
    void stageAfterTheEndGivesAWarning() {
        String stages = """
                name: x
                system: {name: raft-kv}
                duration: 5s
                workload: {name: register, stages: [{rate: 9/s, for: %s}, {rate: 5/s, for: 1s}]}
                """;
        assertEquals(
                List.of("4:59 W006 the run ends at 5s, before this stage starts"), problems(stages.formatted("5s")));
        assertEquals(List.of(), problems(stages.formatted("4s")));
    }

    @Test
    void heartbeatLongerThanTheElectionTimeoutGivesAWarning() {
        for (String system : List.of("raft-kv", "multi-paxos-kv")) {
            String options =
                    "name: x\nsystem: {name: " + system + ", options: {heartbeat: %s}}\nworkload: {name: register}";
            assertEquals(
                    List.of("W007 with a heartbeat every 2s and an election-timeout of 150ms..300ms, servers start"
                            + " elections while their leader is healthy"),
                    codes(problems(options.formatted("2s"))));
            assertEquals(List.of(), problems(options.formatted("149ms")));
        }
    }

    @Test
    void clocksBeyondTheBoundOfTheSystemGiveAWarning() {
        String hybrid = """
                name: x
                duration: 10s
                system: {name: raft-txn, nodes: 3, options: {time: hybrid, clock-bound: 20ms}}
                workload: {name: bank}
                """;
        String warning =
                ", but the system assumes an error of at most 20ms (clock-bound): a violation may not be a bug in the system";

        assertEquals(
                List.of("W010 clocks may be off by 21ms" + warning),
                codes(problems(hybrid + "clock: {skew: 20ms, drift: 100ppm}")));
        assertEquals(
                List.of("W010 'clock-jump' introduces clock errors" + warning),
                codes(problems(
                        hybrid + "faults: [{clock-jump: {by: -21ms}, at: 1s}, {clock-jump: {by: 20ms}, at: 2s}]")));
        assertEquals(
                List.of("W010 this nemesis introduces clock errors" + warning),
                codes(problems(hybrid + "nemesis: clocks\nheal: {at: 4s}")));
        assertEquals(List.of(), problems(hybrid + "clock: {skew: 19ms, drift: 100ppm}"));
    }

    @Test
    void optionsOfAnotherKindOfTransactionsAreRefused() {
        String scenario = "name: x\nsystem: {name: raft-txn, nodes: 3, options: {%s}}\nworkload: {name: bank}";

        assertEquals(
                List.of("2:60 S048 'deadlock' needs 'time: locks'"),
                problems(scenario.formatted("time: hybrid, deadlock: no-wait")));
        assertEquals(
                List.of("S048 'clock-bound' needs 'time: hybrid' or 'interval'"),
                codes(problems(scenario.formatted("time: oracle, clock-bound: 1ms"))));
        assertEquals(
                List.of("S048 the planted bug T08 needs 'time: oracle', 'hybrid' or 'interval'"),
                codes(problems(scenario.formatted("mutant: T08"))));
    }

    @Test
    void plannedOperationsMustFitTheWorkload() {
        String scenario =
                "name: x\nsystem: {name: raft-kv, nodes: 3}\nworkload: {name: register, operations: [{client: c1, at: 1s, %s}]}";

        assertEquals(List.of(), problems(scenario.formatted("f: cas, key: 3, value: [7, 8]")));
        assertEquals(
                List.of("S018 'write' needs 'value', such as value: 7"),
                codes(problems(scenario.formatted("f: write, key: 3"))));
        assertEquals(
                List.of("S053 'value' of 'write' must have the same form as 7"),
                codes(problems(scenario.formatted("f: write, key: 3, value: seven"))));
        assertEquals(
                List.of("S043 'read' takes no 'value': remove it"),
                codes(problems(scenario.formatted("f: read, key: 3, value: 7"))));
    }

    private static List<String> fault(String fault) {
        return problems(MINIMAL + "faults: [" + fault + "]");
    }

    private static List<String> codes(List<String> problems) {
        return problems.stream()
                .map(problem -> problem.substring(problem.indexOf(' ') + 1))
                .toList();
    }

    private static List<String> problems(String text) {
        return text(ScenarioReader.read("x.yaml", text));
    }

    private static List<String> text(ScenarioReader.Reading reading) {
        return reading.problems().stream().map(ScenarioReaderTest::text).toList();
    }

    private static String text(Problem problem) {
        String place =
                problem.line() + ":" + problem.column() + " " + problem.code().id() + " " + problem.message();
        return problem.suggestion() == null ? place : place + " (" + problem.suggestion() + ")";
    }

    private static Scenario valid(String text) {
        ScenarioReader.Reading reading = ScenarioReader.read("x.yaml", text);
        assertEquals(List.of(), text(reading));
        assertNotNull(reading.scenario());
        return reading.scenario();
    }

    @Test
    void faultCanNameTheClientOfEachZone() {
        String text = """
                name: zones
                system: {name: raft-kv, nodes: {count: 7, zones: [a, b, c, d, e, f, g]}}
                workload: {name: register, zones: [a, b, c, d, e, f, g]}
                faults: [{pause: c7, at: 1s, for: 1s}]
                """;
        assertEquals(List.of(), ScenarioReader.read("zones", text).errors());
        assertEquals(
                1,
                ScenarioReader.read("zones", text.replace("c7", "c8")).errors().size());
    }
}
