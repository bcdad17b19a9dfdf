package dev.orrery.acceptance.generated;

import static dev.orrery.acceptance.generated.Workspace.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.acceptance.generated.Workspace.Result;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.MetricKind;
import dev.orrery.scenarios.defaults.WidenedScenario;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;
import tools.jackson.databind.JsonNode;

/** The properties of a single run, its files and the commands that it suggests. */
record RunProperties(Workspace space) {
    List<Executable> all() {
        return List.of(
                this::planGivesTheSameRun,
                this::replayIsIdentical,
                this::suggestionsWork,
                this::figuresAreTheSameEverywhere,
                this::measuredValueIsAValidLimit,
                this::emptyPeriodMeasuresNothing,
                this::killingClientsLaterKeepsTheirOutage);
    }

    private void planGivesTheSameRun() throws IOException {
        for (int seed = 0; seed < (space.scenario.hunt() ? 4 : 1); seed++) {
            Result run = space.run(seed);
            Result plan = space.orrery("run", run.file("plan.yaml"), "--json");
            // A plan writes down each random or repeated fault, and a written fault that touches nothing is
            // inconclusive.
            boolean hasIdleFault = !run.field("verdict").equals("fail")
                    && !plan.json().required("faultWarnings").isEmpty();
            assertEquals(
                    List.of(hasIdleFault ? 3 : run.exitCode(), run.field("digest")),
                    List.of(plan.exitCode(), plan.field("digest")),
                    "plan of seed " + seed);
        }
    }

    private void replayIsIdentical() throws IOException {
        assertEquals(
                0, space.orrery("replay", space.run(0).file("0x0"), "--json").exitCode(), "replay");
    }

    private void suggestionsWork() throws IOException {
        String page = space.run(0).page("report.html");
        for (Object[] command : Workspace.suggestions(page, "(?:explain|shrink)")) {
            assertEquals(
                    0,
                    space.orrery(Stream.concat(Stream.of(command), Stream.of("--json"))
                                    .toArray())
                            .exitCode(),
                    Arrays.toString(command));
        }
        if (!space.run(0).field("verdict").equals("fail")) {
            space.orrery("explain", space.run(0).file("0x0"));
        }
    }

    private void figuresAreTheSameEverywhere() throws IOException {
        Result run = space.run(0);
        String page = run.page("report.html");
        Result terminal = space.orrery(
                Stream.concat(Stream.of(Workspace.suggestions(page, "run").get(0)), Stream.of("-v"))
                        .toArray());
        assertEquals(run.exitCode(), terminal.exitCode(), "reproduce");
        assertContains(terminal.out(), run.field("digest"));
        JsonNode requests = run.json().path("requests");
        for (String output : List.of(page, terminal.out())) {
            if (requests.path("ok").asLong() > 0) {
                assertContains(output, Format.count(requests.path("ok").asLong()) + " ok");
            }
            for (JsonNode threshold : run.json().path("thresholds")) {
                if (threshold.path("verdict").asString().equals("fail")) {
                    assertContains(
                            output,
                            Durations.brief(
                                    threshold.path("value").asString(),
                                    threshold.path("limit").asString()));
                }
            }
            for (JsonNode period : run.json().at("/impact/periods")) {
                if (period.at("/outage/atLeast").asBoolean(false)) {
                    String length = Pattern.quote(
                            Durations.brief(period.at("/outage/nanos").asLong()));
                    assertFalse(
                            Pattern.compile(", unavailable " + length)
                                    .matcher(output)
                                    .find(),
                            "an open outage is printed as exact");
                }
            }
        }
        // The page folds some of the other rows, so it may lack the last columns.
        terminal.out()
                .lines()
                .filter(line -> line.startsWith("  no fault  "))
                .forEach(row -> assertContains(page, row.replaceFirst("( +-)+$", "")));
    }

    private void measuredValueIsAValidLimit() throws IOException {
        for (JsonNode threshold : space.run(0).json().path("thresholds")) {
            if (!threshold.path("verdict").asString().equals("inconclusive")) {
                String limit = "thresholds={%s: '<= %s'}"
                        .formatted(
                                threshold.path("name").asString().split(" ", 2)[0],
                                threshold.path("value").asString());
                assertTrue(WidenedScenario.read(space.text, limit).isPresent(), limit);
            }
        }
    }

    /** The metrics of requests are omitted, because a request that is due in the period may take any time. */
    private void emptyPeriodMeasuresNothing() {
        for (MetricKind measure : MetricKind.LIMITED) {
            if (!measure.needsRequests()
                    && measure.unmetNeed(space.scenario.system(), space.scenario.workload())
                            .isEmpty()) {
                String limit = "thresholds={%s: {limit: '%s', from: 1ns, until: 2ns}}"
                        .formatted(measure.word(), measure.unit().example());
                runWith(limit).ifPresent(result -> assertTrue(measuresNothingOrWarns(result), limit));
            }
        }
    }

    private static boolean measuresNothingOrWarns(RunResult result) {
        return result.plan().caveats().stream()
                        .anyMatch(warning -> warning.key().startsWith("thresholds."))
                || result.thresholds().stream()
                        .allMatch(each -> each.verdict() == Verdict.INCONCLUSIVE
                                || each.value().matches("0\\D*|1ns"));
    }

    private void killingClientsLaterKeepsTheirOutage() {
        String pause = "faults=[{pause: {target: all}, at: 2s, for: 4s}";
        List<Optional<Verdict>> verdicts = Stream.of(
                        pause + "]", pause + ", {kill: {nodes: [c1, c2], restart-after: 100ms}, at: 5800ms}]")
                .map(faults -> runWith(
                        faults,
                        "hunt=false",
                        "warm-up=1s",
                        "workload={name: %s, clients: 2, timeout: 10s}"
                                .formatted(space.scenario.workload().provider().name()),
                        "thresholds={unavailable: {limit: '< 2s', until: 5500ms}}"))
                .map(run -> run.flatMap(result -> result.thresholds().stream().findFirst())
                        .map(RunResult.Threshold::verdict))
                .toList();
        if (verdicts.get(0).equals(Optional.of(Verdict.FAIL))) {
            assertEquals(Verdict.FAIL, verdicts.get(1).orElse(Verdict.FAIL), "outage of killed clients");
        }
    }

    private Optional<RunResult> runWith(String... overrides) {
        return WidenedScenario.read(space.text, overrides)
                .map(scenario -> Runs.run(Subject.of(scenario, ""), new Seed(0), RunOptions.LEAN.keepGoing(true))
                        .result());
    }
}
