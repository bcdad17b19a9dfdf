package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks and thresholds on the history that a test of services records. */
@Tag("slow")
final class ServiceHistoryTest extends ServiceRuns {
    /** Runs a test in which {@code op NAME VALUE SECONDS OUTCOME} records an operation, and {@code event TYPE NAME VALUE} half of one. */
    private void record(int exitCode, String run, String verify, String keys) throws IOException {
        Files.writeString(directory.resolve("ops.sh"), """
                event() {
                  printf '{"process":%d,"type":"%s","f":"%s","value":%s,"time":%d}\\n' "${P:-0}" "$1" "$2" "$3" \\
                    $((${EPOCHREALTIME/./}000 - ${ORIGIN:-0})) >> /data/ops.jsonl
                }
                op() { P=$((P + 1)); event invoke $1 $2; sleep ${3:-0.01}; event ${4:-ok} $1 $2; }
                """);
        run(exitCode, """
                name: own
                duration: 4s
                services: {idle: {command: 'sleep 3; date; sleep 999'}}
                test: {history: /data/ops.jsonl, run: '. ops.sh; %s', verify: '. ops.sh; P=100; %s'}
                %s
                """.formatted(run, verify, keys));
    }

    @Test
    void sweepOfSeeds0And1SuggestsNoHunt() throws IOException {
        record(0, "op write 1; op read 1", "true", "");
        assertEquals(
                -1,
                orrery(0, "sweep", file("own.yaml"), "--seeds", "2", "--out", file("out"))
                        .indexOf("--hunt"));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            fresh read # 0 # `` # op write 1; op read 1 # ``
            stale read # 1 # linearizable # op write 1; op write 2; op read 1 # ``
            stale read at a weaker level # 0 # `` # op write 1; op write 2; op read 1 # checks: [sequential]
            stale read at both levels # 1 # linearizable # op write 1; op write 2; op read 1 # checks: [sequential, linearizable]
            expected failure # 0 # linearizable # op write 1; op write 2; op read 1 # expect: linearizable
            missing expected failure # 1 # `` # op write 1; op read 1 # expect: linearizable
            expectation without a history # 3 # linearizable # true # expect: linearizable
            unknown write took effect # 0 # `` # op write 0; op write 1 1 info; op read 1 # ``
            only an unknown write # 3 # linearizable # op write 1 1 info; op read null # ``
            no write # 3 # linearizable # op read null # ``
            outage at the end # 3 # works-at-the-end # op write 1; op read 1; for i in 1 2 3 4 5; do op read null 0.5 fail; done # ``
            outage that ends # 0 # `` # op write 1; for i in 1 2 3 4 5; do op read null 0.5 fail; done; op read 1 # ``
            no read after the fault # 3 # linearizable # op write 1; op read 1; sleep 2; op write 2 # faults: [{kill: idle, at: 1s}]
            wall clock: no read after the fault # 3 # linearizable # ORIGIN=1767225600000000000; op write 1; op read 1; sleep 3 # faults: [{kill: idle, at: 1s}]
            wall clock: read after the fault # 0 # `` # ORIGIN=1767225600000000000; op write 1; sleep 3; op read 1 # faults: [{kill: idle, at: 1s}]
            only an unknown enqueue # 3 # linearizable # op enqueue 1 1 info; op dequeue null # ``
            only a failed read after the fault # 3 # linearizable # op write 1; op read 1; sleep 2; op read null 1 fail # faults: [{kill: idle, at: 1s}]
            successful read after the fault # 0 # `` # op write 1; sleep 2; op read 1; op read null 1 fail # faults: [{kill: idle, at: 1s}]
            violation before the fault # 1 # linearizable # op write 1; op read 2; sleep 2; op read null 1 fail # faults: [{kill: idle, at: 1s}]
            wall clock: failed read across the fault # 3 # linearizable # ORIGIN=1767225600000000000; op write 1; op read 1; op read null 3 fail # faults: [{kill: idle, at: 1s}]
            wall clock: only a write after the fault # 3 # linearizable # ORIGIN=1767225600000000000; op write 1; op read 1; sleep 3; op write 2 # faults: [{kill: idle, at: 1s}]
            wall clock: read that may precede the fault # 3 # linearizable # ORIGIN=1767225600000000000; op write 1; sleep 3; op read 1; op read null 0.1 fail # faults: [{kill: idle, at: 1s}]
            only a failed dequeue after the fault # 3 # linearizable # op enqueue 1; op dequeue 1; sleep 2; op enqueue 2; op dequeue null 1 fail # faults: [{kill: idle, at: 1s}]
            dequeue after the fault # 0 # `` # op enqueue 1; sleep 2; op dequeue 1 # faults: [{kill: idle, at: 1s}]
            failed write took effect # 1 # linearizable # op write 1 1 fail; op read 1 # ``
            lock granted twice # 1 # linearizable # op lock null; op lock null # ``
            nothing succeeded # 3 # linearizable works-at-the-end # op write 1 1 info; op read null 1 fail # ``
            no file # 3 # history # true # ``
            empty file # 3 # history # touch /data/ops.jsonl # ``
            empty array # 3 # history # echo [] > /data/ops.jsonl # ``
            truncated file # 3 # history # op write 1; op read 1; echo { >> /data/ops.jsonl # ``
            unknown operation # 3 # history # op juggle 1 # ``
            no read completed # 3 # linearizable # op write 1; op read null 0.01 fail # ``
            level that the model lacks # 3 # in-order # op write 1; op read 1 # checks: [in-order]
            misspelled check # 2 # `` # op write 1 # checks: [linearisabel]
            test fails # 1 # test history # op write 1; op read 1; false # ``
            latency limits met # 0 # `` # op write 1 0.3; op read 1 # thresholds: {read-latency.max: < 20ms, write-latency.max: < 310ms}
            latency limit missed # 1 # op-latency.max # op write 1 0.3; op read 1 # thresholds: {op-latency.max: < 290ms}
            limit on an absent operation # 3 # cas-latency.max # op write 1; op read 1 # thresholds: {cas-latency.max: < 1s}
            failure hides the latency # 3 # op-latency.max # op write 1; op read 1 1 fail; op read 1 # thresholds: {op-latency.max: < 2s}
            operation never ends # 1 # answered # op write 1; op read 1; event invoke read null; sleep 2 # thresholds: {answered: '> 90%'}
            throughput met # 0 # `` # op write 1 0.5; op read 1 0.5 # thresholds: {throughput: '> 1.9/s'}
            slow operation before the window # 0 # `` # op write 1 0.7; op read 1 # thresholds: {op-latency.max: {limit: < 20ms, from: 500ms}}
            outage too long # 1 # unavailable # op write 1; op read 1 1 fail; op read 1 1 fail; op read 1 # thresholds: {unavailable: < 1900ms}
            wall clock: fresh read # 0 # `` # ORIGIN=1767225600000000000; op write 1; op read 1 # ``
            wall clock: invented value # 1 # linearizable # ORIGIN=1767225600000000000; op write 1; op read 2 # ``
            wall clock: outage without a position # 3 # unavailable # ORIGIN=1767225600000000000; op write 1; op read 1 # thresholds: {unavailable: < 1s}
            """)
    void historyDecidesTheVerdict(String name, int exitCode, String causes, String script, String keys)
            throws Exception {
        record(exitCode, script, "true", keys);

        assertEquals(causes, exitCode == 2 ? "" : causes(SavedRun.result(directory.resolve("out/own/0x1"))), name);
    }

    /** Returns the names of the checks and thresholds that did not pass. */
    private static String causes(RunResult result) {
        return Stream.concat(
                        result.checks().stream()
                                .filter(check -> check.verdict() != Verdict.PASS)
                                .map(CheckVerdict::name),
                        result.thresholds().stream()
                                .filter(limit -> limit.verdict() != Verdict.PASS)
                                .map(limit -> limit.name()))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            1 # op add 1; op add 2                # op read [2]; op read [1,2]
            0 # op add 1; op add 2; op read [2]   # op read [1,2]; op read [1,2]
            0 # op add 1                          # op read [1]; op add 2; op read [1,2]
            """)
    void everyReadOfVerifyIsFinal(int exitCode, String run, String verify) throws Exception {
        record(exitCode, run, verify, "");
        orrery(exitCode, "check", file("out/own/0x1/history.edn"));
    }

    @Test
    void readOfVerifyDoesNotWeakenTheLevelOfACounter() throws Exception {
        record(1, "op add 1; op add 2; op read 1", "op read 3", "");
        orrery(1, "check", file("out/own/0x1/history.edn"));
    }

    @ParameterizedTest
    @CsvSource({"'[]', '[1]', 0", "'[1]', '[]', 1"})
    void readsOfVerifyAreFinalWithoutTimestamps(String inRun, String inVerify, int exitCode) throws Exception {
        String untimed = "sed -i \"s/,.time.:[0-9]*//\" /data/ops.jsonl";
        record(
                exitCode,
                "op add 1; op read " + inRun + "; " + untimed,
                "op read " + inVerify + "; op read [1]; " + untimed,
                "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"checks: [linearizable]", "expect: linearizable", "thresholds: {answered: '> 1%'}"})
    void keysThatNeedAHistoryAreRejectedWithoutOne(String key) throws Exception {
        run(2, "{name: own, services: {idle: {command: sleep 999}}, test: 'true', " + key + "}");
    }

    @Test
    void operationsHaveTheTimesOfTheRunAlthoughTheHealMovesTheClocks() throws Exception {
        record(1, "sleep 2; op write 1", "op read 2", "faults: [{clock-jump: {target: idle, by: 1000s}, at: 1s}]");

        // The service is ready after 1s, and the verification starts 3s after the duration.
        assertEquals(
                List.of(3L, 8L),
                SavedRun.read(directory.resolve("out/own/0x1")).history().operations().stream()
                        .map(Operation::invokedAt)
                        .map(nanos -> nanos / 1_000_000_000)
                        .toList());
        orrery(0, "replay", file("out/own/0x1"));
    }

    @Test
    void relativeTimesOfTwoCommandsAreNotCompared() throws Exception {
        String origin = "ORIGIN=${EPOCHREALTIME/./}000; ";
        record(3, origin + "sleep 1; op write 1", origin + "op read null", "");
    }

    @Test
    void outageIsExplainedAtItsTime() throws Exception {
        record(
                0,
                "op write 1; op read 1 1.5; op read 1",
                "true",
                "faults: [{clock-jump: {target: idle, by: 1s}, at: 1s}]");
        String explained = orrery(0, "explain", file("out/own/0x1"), "--json");
        assertTrue(explained.replace(" ", "").contains("\"necessary\":false"), explained);
    }

    @Test
    void printedLinesAreNoMetrics() throws Exception {
        record(0, "op write 1; op read 1", "true", "");
        String compared = orrery(
                0,
                "compare",
                file("own.yaml"),
                "--set",
                "duration=4s,5s",
                "--seeds",
                "2",
                "--json",
                "--out",
                file("out"));
        assertFalse(compared.contains("prints"), compared);
    }

    @Test
    void lostAndResurrectedElementsAreDifferentFailures() throws Exception {
        record(1, "op add 1; op add 2; op read [2]", "true", "checks: [linearizable]");
        Signature lost = Signature.of(result()).orElseThrow();
        record(1, "op add 1; op remove 1; op read [1]", "true", "checks: [linearizable]");

        assertNotEquals(lost, Signature.of(result()).orElseThrow());
    }

    @Test
    void verificationCannotEraseAViolation() throws Exception {
        record(3, "op write 1; op read 2", "rm /data/ops.jsonl; op write 3; op read 3", "");
    }

    @Test
    void failedVerificationKeepsTheOperations() throws Exception {
        record(1, "op write 1; op read 1", "false", "");
        assertEquals(2, result().operations().ok());
    }

    @ParameterizedTest
    @CsvSource({"3, 0.5", "0, 2.5"})
    void thresholdNeedsRequestsUntilTheLastFault(int exitCode, String seconds) throws Exception {
        record(
                exitCode,
                "op write 1; op read 1 " + seconds,
                "op read 1",
                "thresholds: {answered: '> 99%'}\nfaults: [{kill: idle, at: 2s}]");
    }

    @Test
    void violationWithoutWallClockTimesHasNoTime() throws Exception {
        record(1, "ORIGIN=${EPOCHREALTIME/./}000; op write 1; op read 2", "true", "");
        assertNull(check("linearizable").at());
    }

    @Test
    void failedTestDoesNotQuoteTheHistoryOfTheRunWithoutFaults() throws Exception {
        record(
                1,
                "op write 1; op read 2",
                "test $(date +%s) -lt 1767226000",
                "faults: [{clock-jump: {target: idle, by: 1000s}, at: 1s}]");
        assertFalse(check("test").message().contains(check("linearizable").brief()));
    }

    private CheckVerdict check(String name) throws Exception {
        return result().checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void mistakeInRecordingFailsWithoutFaultsToo() throws Exception {
        record(1, "op write 1; sleep 2; op read null", "true", "faults: [{kill: idle, at: 1s}]");
        assertTrue(result().checks().stream().anyMatch(check -> check.message().contains("even without faults")));
    }
}
