package dev.orrery.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.orrery.scenarios.regression.CaseReplay;
import dev.orrery.scenarios.regression.Corpus;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.sim.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on scenarios with services, which are shell scripts here. Each run has the seed 1. */
@Tag("slow")
final class ServicesTest extends ServiceRuns {
    private static final String FORGETFUL = """
            name: own
            services:
              worker: {command: sh worker.sh}
            test: {verify: 'true'}
            duration: 10s
            faults:
              - {pause: worker, at: 1s, for: 1s}
              - {kill: worker, at: 3s, for: 1s}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            0 # run: 'true'
            1 # run: 'false'
            1 # run: 'true', verify: 'false'
            1 # run: 'false', verify: 'true'
            1 # run: 'false; true'
            1 # run: 'false | cat'
            1 # run: 'kill -SEGV $$'
            1 # run: 'test -e /data/ran && exit 0; touch /data/ran; exit 1'
            0 # run: sleep 29
            1 # run: sleep 31
            1 # verify: sleep 21
            0 # run: echo once >> /data/ran, verify: 'test "$(cat /data/ran)" = once'
            0 # run: 'A="x y" printenv A B', environment: [B=1]
            0 # run: test -f own.yaml
            1 # run: test -f own.yaml, mount: []
            1 # run: touch own.yaml.new
            0 # run: sh own.sh, files: {own.sh: exit 0}
            """)
    void exitStatusOfTheTestIsTheVerdict(int exitCode, String test) throws Exception {
        run(exitCode, "idle: {command: sleep 999}", test, "");

        assertEquals(exitCode == 0 ? "" : "test", failedCheck());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            3 # command: exit 1 # ``
            3 # command: exit 0 # ``
            0 # command: [test, a b, '=', a b], ready: {exit: 0} # ``
            3 # command: sleep 999, ready: {port: 80} # ``
            0 # command: exit 0, ready: {exit: 0} # ``
            1 # command: 'echo up; sleep 5', ready: {log: up} # ``
            0 # command: 'echo up; sleep 5', ready: {log: up}, restart: always # ``
            1 # command: 'sleep 5; exit 1' # ``
            1 # command: 'sleep 5; orrery-missing', restart: always # ``
            0 # command: 'sleep 5; exit 1', restart: on-failure # ``
            1 # command: 'sleep 1.5; exit 1', restart: on-failure # ``
            1 # command: 'sleep 5; kill -SEGV $$', restart: on-failure # ``
            1 # command: 'sleep 5; exit 1' # {kill: idle, at: 1s, for: 8s}
            0 # command: ON_SECOND_BOOT exit 1; sleep 999 # {kill: {node: own, disk: keep}, at: 1s, for: 1s}
            1 # command: ON_SECOND_BOOT exit 1; sleep 999, restart: no # {kill: {node: own, disk: keep}, at: 1s, for: 1s}
            1 # command: ON_SECOND_BOOT kill -SEGV $$; sleep 999 # {kill: {node: own, disk: keep}, at: 1s, for: 1s}
            1 # command: ON_SECOND_BOOT sleep 999; echo up; sleep 999, ready: {log: up} # {kill: {node: own, disk: keep}, at: 1s}
            1 # command: ON_SECOND_BOOT sleep 999; sleep 5; exit 1 # {pause: own, at: 3s, for: 2s}
            1 # command: 'mkdir /data/lock && sleep 999; sleep 8; exit 1', restart: on-failure # {stop: own, at: 9s}
            0 # command: 'sleep 8; exit 1', restart: on-failure # {stop: own, at: 1s}
            1 # command: 'mkdir /data/tried && exit 1; mkdir /data/lock && sleep 999; sleep 3; exit 1', restart: on-failure # {stop: own, at: 3s}
            0 # command: 'mkdir /data/tried && exit 1; sleep 999', restart: on-failure # {stop: own, at: 3s}
            1 # command: 'mkdir /data/lock || { sleep 3; exit 1; }; sleep 5; rmdir /data/lock', restart: always # {stop: own, at: 2s}
            0 # command: 'mkdir -p /data/lock; sleep 5; rmdir /data/lock', restart: always # {stop: own, at: 2s}
            1 # command: 'mkdir /data/lock && sleep 999; sleep 8; exit 1' # {stop: own, at: 9s}
            1 # command: 'mkdir /data/lock || exit 0; sleep 999' # {stop: own, at: 1s, for: 1s}
            0 # command: sleep 5 # {stop: own, at: 1s, for: 1s}
            3 # command: exit 0, ready: {exit: 0} # {stop: own, at: 1s, for: 1s}
            1 # command: 'mkdir /data/lock || exit 0; sleep 999', restart: always # {stop: own, at: 1s, for: 1s}
            1 # command: 'trap "kill -SEGV $$" TERM; sleep 999 & wait' # {stop: own, at: 1s, for: 1s}
            1 # command: 'trap "exit 1" TERM; sleep 999 & wait', restart: no # {stop: own, at: 1s, for: 1s}
            0 # command: sleep 999, restart: no # {stop: own, at: 1s, for: 1s}
            1 # command: 'mkdir /data/lock; sleep 999' # {stop: own, at: 9s}
            0 # command: 'trap "sleep 3; exit 0" TERM; echo up; sleep 999 & wait', ready: {log: up} # {stop: own, at: 1s, for: 1s}
            """)
    void crashNeedsAnExplanationAndARecovery(int exitCode, String service, String faults) throws Exception {
        String own = service.replace("ON_SECOND_BOOT", "echo >> /data/boots; test $(wc -l < /data/boots) = 2 &&");
        run(exitCode, "idle: {command: sleep 999}, own: {" + own + "}", "verify: 'true'", faults);

        assertEquals(exitCode == 1 ? "programs-run" : "", failedCheck());
    }

    @Test
    void faultTimesCountFromTheLastReadyService() throws Exception {
        run(
                0,
                "api: {command: 'sleep 1.95; echo up; sleep 999', ready: {log: up}, depends_on: job, replicas: 2}, job: {command: sleep 4.95, ready: {exit: 0}}",
                "verify: 'getent hosts api | grep -c api | grep 2'",
                "{pause: {role: api}, at: 1s}");

        assertEquals(
                List.of(List.of(8_000_000_000L, 17_000_000_000L)),
                result().plan().steps().stream()
                        .map(step -> List.of(step.at(), step.until()))
                        .toList());
    }

    @Test
    void testThatEndsBeforeAnyFaultIsInconclusive() throws Exception {
        run(3, "idle: {command: sleep 999}", "run: 'true'", "{kill: idle, at: 5s}");
    }

    @Test
    void failureWithoutFaultsHasTheSameSignatureWithThem() throws Exception {
        run(1, "idle: {command: sleep 999}", "verify: 'echo broken; false'", "");
        Optional<Signature> without = Signature.of(result());
        run(1, "idle: {command: sleep 999}", "verify: 'echo broken; false'", "{kill: idle, at: 5s}");

        assertEquals(without, Signature.of(result()));
    }

    @ParameterizedTest
    @CsvSource({"0, 1, no-exception", "1, 3, programs-run"})
    void loopIsInconclusiveOnlyWithOtherThreads(int threads, int exitCode, String check) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "this test needs Python");
        Files.writeString(directory.resolve("loop.py"), """
                import _thread, sys, time
                print("I spin until another thread acts", flush=True)
                for _ in range(int(sys.argv[1])): _thread.start_new_thread(time.sleep, (99,))
                while True: pass
                """);
        System.setProperty("orrery.loopSeconds", "1");
        try {
            run(exitCode, "idle: {command: sleep 999}", "run: /usr/bin/python3 loop.py " + threads, "");
        } finally {
            System.clearProperty("orrery.loopSeconds");
        }
        assertEquals(check, result().checks().get(0).name());
    }

    @Test
    void expectedFailureMustNeedTheFaults() throws Exception {
        run(3, FORGETFUL.replace("sh worker.sh", "sleep 999").replace("'true'", "sh missing.sh") + "expect: test");
        writeForgetfulWorker(".");
        run(0, FORGETFUL + "expect: programs-run");
    }

    @Test
    void crashThatOnlyCoincidesWithAFaultIsNotTheExpectedFailure() throws Exception {
        Files.writeString(directory.resolve("worker.sh"), "sleep 3.5; mkdir /data/tried && sync && exit 1; sleep 999");
        run(3, FORGETFUL + "expect: programs-run");
    }

    @Test
    void passShowsTheErrorThatCountsAsByDesign() throws Exception {
        assertTrue(run(0, "own: {command: 'sleep 5; echo E42; exit 1', restart: on-failure}", "verify: 'true'", "")
                .contains(": E42"));
    }

    @ParameterizedTest
    @CsvSource({"3, 'true'", "0, sleep 6"})
    void faultMustStartWhileTheRunCommandRuns(int exitCode, String command) throws Exception {
        String test = "run: '" + command + "', verify: 'true'";
        run(exitCode, "idle: {command: sleep 999}", test, "{kill: idle, at: 5s, for: 1s}");
    }

    @Test
    void membersOfAPipelineHaveDifferentSignatures() throws Exception {
        run(1, "idle: {command: sleep 999}", "run: 'false | true | cat'", "");
        Optional<Signature> first = Signature.of(result());
        run(1, "idle: {command: sleep 999}", "run: 'true | false | cat'", "");
        assertNotEquals(first, Signature.of(result()));
    }

    @Test
    void slowerStartDoesNotFixACase() throws Exception {
        writeForgetfulWorker(".");
        Files.writeString(directory.resolve("own.yaml"), FORGETFUL);
        orrery(0, "shrink", file("own.yaml"), "--seed", "1", "--out", file("lock.yaml"), "--budget", "8");
        Path worker = directory.resolve("worker.sh");
        Files.writeString(worker, "sleep 9; " + Files.readString(worker));
        assertNotNull(CaseReplay.of(Corpus.read(directory.resolve("lock.yaml")), 10, Progress.NONE)
                .similar());
    }

    @Test
    void assertionsWithoutOutputHaveDifferentSignatures() throws Exception {
        run(1, "idle: {command: sleep 999}", "run: '[ 1 = 2 ]; [ 3 = 3 ]'", "");
        Optional<Signature> first = Signature.of(result());
        run(1, "idle: {command: sleep 999}", "run: '[ 1 = 1 ]; [ 3 = 4 ]'", "");

        assertNotEquals(first, Signature.of(result()));
    }

    @Test
    void killBetweenTwoMessagesIsAnOrdinaryFault() throws Exception {
        run(
                0,
                "a: {command: sleep 999}, b: {command: sleep 999}, own: {command: 'sleep 3; for peer in a b a; do (: > /dev/tcp/$peer/80) & done; sleep 999'}",
                "verify: 'true'",
                "{kill: {node: own, moment: mid-broadcast, restart-after: 1s}, at: 1s}");

        assertEquals(List.of(), result().plan().warnings(FaultWarning.Topic.FAULT));
    }

    @Test
    void preparationCreatesTheInitialFiles() throws Exception {
        run(
                0,
                "own: {prepare: cp own.yaml /data/copy, command: cmp own.yaml /data/copy, ready: {exit: 0}}",
                "run: 'true'",
                "");
    }

    @Test
    void replayNamesChangedMountsButNotItsOwnOutput() throws Exception {
        Files.writeString(directory.resolve("input.txt"), "one");
        run(0, "idle: {command: sleep 999}", "run: ls -aR; cat input.txt", "");
        assertFalse(orrery(0, "replay", file("out/latest")).contains("note"));

        Files.writeString(directory.resolve("input.txt"), "two");
        assertTrue(orrery(4, "replay", file("out/latest")).strip().endsWith(": input.txt"));
    }

    @Test
    void textFileNamedLatestIsHiddenOnlyIfItPointsToARun() throws Exception {
        Files.writeString(directory.resolve("latest"), "orrery-latest: own/0x1\n");
        run(1, "idle: {command: sleep 999}", "run: test -e latest", "");

        Files.writeString(directory.resolve("latest"), "1.2.3\n");
        run(0, "idle: {command: sleep 999}", "run: test -e latest", "");
    }

    private void writeForgetfulWorker(String project) throws IOException {
        Files.createDirectories(directory.resolve(project));
        Files.writeString(
                directory.resolve(project).resolve("worker.sh"),
                "mkdir /data/lock || { echo '<stale> lock'; exit 1; }; sync; while sleep 1; do :; done");
    }

    @Test
    void runExplanationAndReportShowTheFaultsAndTheFailure() throws Exception {
        writeForgetfulWorker(".");
        for (String story : List.of(
                run(1, FORGETFUL),
                orrery(0, "explain", file("out/latest")),
                Files.readString(directory.resolve("out/own/0x1/report.html"))
                        .replace("<stale>", "")
                        .replace("&lt;", "<")
                        .replace("&gt;", ">"))) {
            assertTrue(story.matches("(?s).* 4\\.000s fault +f2 kill.*FAILED +worker [^\\n]*<stale> lock.*"), story);
        }
    }

    @Test
    void shrunkCaseMovesWithItsProjectAndDetectsTheFix() throws Exception {
        writeForgetfulWorker("first");
        Files.writeString(directory.resolve("first/own.yaml"), FORGETFUL);
        orrery(
                0,
                "shrink",
                file("first/own.yaml"),
                "--seed",
                "1",
                "--out",
                file("first/cases/lock.yaml"),
                "--budget",
                "8");
        Files.move(directory.resolve("first"), directory.resolve("second"));
        assertEquals(
                1,
                Objects.requireNonNull(Corpus.read(directory.resolve("second/cases/lock.yaml"))
                                .subject())
                        .scenario()
                        .faults()
                        .faults()
                        .size());
        orrery(1, "replay", file("second/cases"));

        Files.writeString(directory.resolve("second/worker.sh"), "sleep 999");
        orrery(3, "replay", file("second/cases"), "--similar", "2");
        orrery(0, "replay", file("second/cases"), "--similar", "6");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "own: {command: ./missing}",
                "own: {command: orrery-missing}",
                "own: {command: sleep 9, mount: missing}",
                "own: {command: sleep 9, mount: /}",
                "own: {command: sleep 9, depends_on: own}",
                "own: {command: sleep 9, depends_on: missing}",
                "own: {image: redis}",
                "test: {command: sleep 9}",
                "",
                "own: {command: sleep 9, prepare: 'false'}",
                "own: {command: sleep 9, environment: [HOME]}",
                "own: {command: sleep 9, files: {../up: x}}"
            })
    void mistakeInAServiceIsAUsageError(String services) throws Exception {
        run(2, services, "run: 'true'", "");
    }

    @ParameterizedTest
    @CsvSource({"kill, 2", "pause, 2", "partition, 0"})
    void onlyNetworkFaultsCanTargetTheTest(String fault, int exitCode) throws Exception {
        String test = "run: 'sleep 1.5; (: > /dev/tcp/idle/80) || true'";
        run(exitCode, "idle: {command: sleep 999}", test, "{" + fault + ": {node: test}, at: 1s, for: 1s}");
    }

    @ParameterizedTest
    @CsvSource({"runs, true", "downloads/artifact, true", "runs, false"})
    void movedRunReplaysAgainstTheProjectThatItLiesIn(String place, boolean keepsOriginal) throws Exception {
        Path original = Files.createDirectories(directory.resolve("original"));
        Path copy = Files.createDirectories(directory.resolve("copy"));
        for (Path project : List.of(original, copy)) {
            Files.writeString(project.resolve("check.sh"), "echo $PWD/check.sh; exit 1");
            Files.writeString(
                    project.resolve("own.yaml"),
                    "{name: own, services: {idle: {command: sleep 999}}, test: sh check.sh}");
        }
        orrery(1, "run", file("original/own.yaml"), "--seed", "1", "--out", file("original/runs"));
        Path run = Files.move(
                original.resolve("runs/own/0x1"),
                Files.createDirectories(copy.resolve(place)).resolve("0x1"));
        if (!keepsOriginal) {
            Files.move(original, directory.resolve("gone"));
        }

        orrery(0, "replay", run.toString());
        Files.writeString(copy.resolve("check.sh"), "exit 0");
        orrery(4, "replay", run.toString());
        orrery(0, "run", run.resolve("scenario.yaml").toString(), "--seed", "1", "--out", file("again"));
    }
}
