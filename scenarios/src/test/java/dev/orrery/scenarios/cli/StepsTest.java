package dev.orrery.scenarios.cli;

import static dev.orrery.scenarios.cli.CommandLineRun.orrery;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.orrery.scenarios.run.Breakpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Steps have one number in all commands, and explanations show the faulty step. Each case contains its seed. */
@Tag("slow")
final class StepsTest {
    private static final JsonMapper JSON = new JsonMapper();

    /** The step of release-case.yaml in which c2 deletes the key of c1. */
    private static final int DELETION = 14;

    @TempDir
    private Path directory = Path.of("");

    private static String file(String name) {
        return "src/test/resources/dev/orrery/scenarios/cli/debugging/" + name + ".yaml";
    }

    private static JsonNode explain(String name) {
        return JSON.readTree(orrery("explain", file(name), "--json", "--points", "2", "--tries", "1")
                .out());
    }

    private static List<Integer> stepsWith(JsonNode explanation, String node, String change) {
        return explanation
                .path("steps")
                .valueStream()
                .filter(step -> step.path("node").asString().equals(node)
                        && step.toString().contains(change))
                .map(step -> step.path("step").asInt())
                .toList();
    }

    private JsonNode run(String name) {
        return JSON.readTree(orrery("run", file(name), "--json", "--trace", "--out", directory.toString())
                .out());
    }

    private List<JsonNode> trace(String field, String value) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return Files.readAllLines(files.filter(file -> file.endsWith("trace.jsonl"))
                            .findFirst()
                            .orElseThrow())
                    .stream()
                    .map(JSON::readTree)
                    .filter(line -> line.path(field).asString("").equals(value))
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"release-case, 18", "stale-read-case, 142"})
    void violationHasOneStepInTheResultAndTheTrace(String name, int step) throws IOException {
        assertEquals(step, run(name).at("/checks/0/step").asInt());
        assertEquals(step, trace("k", "violation").get(0).path("s").asInt());
    }

    @Test
    void explanationShowsAChangeThatTriggeredNothing() {
        assertEquals(List.of(DELETION), stepsWith(explain("release-case"), "n1", "→ none"));
    }

    @Test
    void explanationShowsTheVoteOfAWipedServer() {
        assertEquals(
                List.of(214), stepsWith(explain("wiped-voter"), "n2", "RequestVoteReply {term: 2, voteGranted: true}"));
    }

    @Test
    void explanationOfAStaleReadShowsTheNewLeaderAndItsWrite() {
        JsonNode explanation = explain("stale-read-case");
        assertEquals(1, stepsWith(explanation, "n3", "candidate → leader").size());
        assertFalse(stepsWith(explanation, "n3", "value: 79").isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"stale-read-case, values[0]: 49 → 79", "release-case, leaseEnd: none → 9.918s"})
    void explanationShowsStateThatTheTraceOmits(String name, String change) {
        String text = orrery("explain", file(name), "--budget", "0s").out();
        assertTrue(text.contains(change), text);
    }

    @Test
    void analysesWithoutTimeAreSkippedInsteadOfGuessed() {
        JsonNode explanation = JSON.readTree(orrery("explain", file("wiped-voter"), "--json", "--budget", "0s")
                .out());
        assertEquals(3, explanation.path("skipped").size());
        assertEquals(0, explanation.path("faults").size());
        assertFalse(explanation.path("steps").isEmpty());
    }

    @Test
    void diffFindsTheFirstDifferenceInState() throws IOException {
        Path fixed = Files.writeString(
                directory.resolve("fixed.yaml"),
                Files.readString(Path.of(file("release-case"))).replace("L05", "none"));
        JsonNode difference = JSON.readTree(
                orrery("diff", file("release-case"), fixed.toString(), "--json").out());
        assertEquals(DELETION, difference.at("/first/a/step").asInt());
    }

    @Test
    void faultsAtTheSameTimeDoNotCauseEachOther() throws IOException {
        run("same-moment");
        assertEquals(
                List.of(0, 0),
                trace("k", "fault").stream()
                        .map(fault -> fault.path("cause").asInt())
                        .toList());
    }

    @Test
    void crashRecordsTheWritesThatItLost() throws IOException {
        run("same-moment");
        int crash = trace("k", "crash").get(0).path("s").asInt();
        List<JsonNode> lost = new ArrayList<>(trace("disk", "lost"));
        lost.addAll(trace("disk", "name-lost"));
        assertEquals(
                List.of(crash),
                lost.stream().map(write -> write.path("s").asInt()).distinct().toList());
    }

    @Test
    @Tag("long")
    void debuggerStopsAtTheStep() throws Exception {
        ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        Objects.requireNonNull(arguments.get("localAddress")).setValue("127.0.0.1");
        Objects.requireNonNull(arguments.get("timeout")).setValue("120000");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-agentlib:jdwp=transport=dt_socket,address=" + connector.startListening(arguments),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Orrery.class.getName(),
                        "run",
                        file("release-case"),
                        "--break-at",
                        "" + DELETION,
                        "--out",
                        directory.toString())
                .start();
        try {
            assertEquals("" + DELETION, firstArgumentAtBreakpoint(connector.accept(arguments)));
        } finally {
            process.destroyForcibly().waitFor();
            connector.stopListening(arguments);
        }
    }

    /** Runs a JVM until its breakpoint. If the JVM exits first, reading its events throws. */
    private static String firstArgumentAtBreakpoint(VirtualMachine jvm) throws Exception {
        ClassPrepareRequest loading = jvm.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(Breakpoint.class.getName());
        loading.enable();
        while (true) {
            EventSet events = jvm.eventQueue().remove();
            Object event = events.iterator().next();
            if (event instanceof BreakpointEvent stop) {
                return stop.thread().frame(0).getArgumentValues().get(0).toString();
            } else if (event instanceof ClassPrepareEvent loaded) {
                jvm.eventRequestManager()
                        .createBreakpointRequest(loaded.referenceType()
                                .methodsByName("reached")
                                .get(0)
                                .location())
                        .enable();
            }
            events.resume();
        }
    }
}
