package dev.orrery.scenarios.run;

import static dev.orrery.scenarios.run.LockRuns.SECOND;
import static dev.orrery.scenarios.run.LockRuns.run;
import static dev.orrery.scenarios.run.LockRuns.thresholds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneOutages;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The outages of a lock's clients in two zones, with seed 1. */
final class LockZonesTest {
    private static final String RAFT = "raft-lock, servers: {count: 3, zones: [a, b]}, options: {lease: 2s}";

    private static RunResult inZones(String system, String workload, String more) {
        return run("""
                name: zones
                system: {name: %s}
                duration: 20s
                workload: {clients: 2, zones: [a, b], name: %s}
                %s
                """.formatted(system, workload, more));
    }

    private static String sections(String length, String timeout) {
        return "critical-section, think: 100ms, timeout: %s, options: {length: %s}".formatted(timeout, length);
    }

    @ParameterizedTest
    @MethodSource("dev.orrery.scenarios.run.LockRuns#systems")
    void zonesAddNoOutageWithoutAFault(String system) {
        for (String workload : List.of(sections("1s", "30s"), "leader-election")) {
            String placed = "servers: {count: $1, zones: [a, b]}, resource: {name: db, zone: b}";
            RunResult result = inZones(system.replaceFirst("servers: (\\d)", placed), workload, "");
            assertEquals(result.outages(), ZoneOutages.andOverall(result), workload);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0s", "500ms", "8s"})
    void harmlessFaultTurnsNoWaitIntoAnOutage(String start) {
        RunResult result = inZones(RAFT, sections("1500ms", "30s"), "faults: [{delay: 1ms, at: %s}]".formatted(start));
        assertEquals(List.of(), ZoneOutages.andOverall(result));
    }

    @Test
    void timeoutsBehindAHolderAreNoOutage() {
        RunResult result = inZones(RAFT, sections("1500ms", "500ms"), "");
        assertTrue(result.requests().counts().missed() > 0);
        assertEquals(List.of(), ZoneOutages.andOverall(result));
    }

    @Test
    void holderInAnotherZoneDoesNotEndAZonesOutage() {
        RunResult result = inZones(
                RAFT,
                "critical-section, think: 2s, timeout: 3s, options: {length: 10ms}",
                "faults: [{partition: {shape: zone, target: {zone: b}}, at: 5s, for: 10s}]");
        assertEquals(
                List.of(false),
                ZoneOutages.in(result, "b")
                        .map(outage -> outage.end().contains("c1"))
                        .distinct()
                        .toList());
    }

    @Test
    void electionHasOnlyTheOutageOfItsTakeover() {
        RunResult result = inZones(RAFT, "leader-election", "faults: [{kill: holder, at: 8s}]");
        assertEquals(
                List.of(""),
                ZoneOutages.andOverall(result).stream().map(Outage::scope).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3s", "30s"})
    void partitionedZoneHasNoRecoveryWhileItsFaultLasts(String timeout) {
        RunResult result = inZones(
                RAFT,
                sections("30ms", timeout),
                "faults: [{partition: {shape: zone, target: {zone: b}}, at: 5s, for: 8s}]");

        assertEquals(
                8, ZoneOutages.in(result, "b").mapToLong(Outage::length).max().orElse(0) / SECOND, 0.5);
        assertTrue(Objects.requireNonNull(result.impact().periods().get(1).recoveredAfter())
                .atLeast());
    }

    @Test
    void waitForOtherZonesIsNoOutageOfAZone() {
        RunResult result = inZones(
                RAFT,
                sections("1s", "30s"),
                "thresholds: {unavailable: [{limit: '< 500ms', zone: a}, {limit: '< 2s', zone: a, until: 15s}]}");
        assertEquals(List.of(Verdict.PASS, Verdict.PASS), thresholds(result));
    }
}
