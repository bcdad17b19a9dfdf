package dev.orrery.services.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.history.HistoryChecker;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.scenarios.language.keys.CommandForms;
import dev.orrery.scenarios.language.keys.Limits;
import dev.orrery.scenarios.language.keys.Scalars;
import dev.orrery.services.ServiceSystem.TestSpec;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Keys of the test of services: {@code test: {run: ./load.sh, verify: ./check.sh}}. */
final class TestKeys {
    private static final String A_COMMAND = "run: ./test.sh";

    // The commands cannot be lists of words, because a list of scripts would run only its first script, and pass.
    private static final Key<TestSpec, String> RUN = Key.<TestSpec, String>of(
                    "run",
                    CommandForms.SCRIPT,
                    TestSpec::run,
                    "The command that runs during the faults. It starts when all services are ready.")
            .defaultDescription("none")
            .examples("python3 place_orders.py", "node load.js");
    private static final Key<TestSpec, String> VERIFY = Key.<TestSpec, String>of(
                    "verify",
                    CommandForms.SCRIPT,
                    TestSpec::verify,
                    "The command that runs after all faults have ended and the services are ready again. It can read the files that 'run' wrote to /data.")
            .defaultDescription("none")
            .examples("pytest invariants.py", "node check.js");
    private static final ProgramKeys<TestSpec> INPUTS = new ProgramKeys<>(TestSpec::inputs, A_COMMAND);
    private static final Key<TestSpec, Long> TIMEOUT = Key.<TestSpec, Long>of(
                    "timeout",
                    Scalars.DURATION,
                    TestSpec::timeout,
                    "The virtual time that services may take to become ready, that 'run' may continue after the faults, and that 'verify' may take.")
            .defaultValue("60s")
            .examples("10s", "5m")
            .exampleSiblings(A_COMMAND);

    private static final Key<TestSpec, String> HISTORY = Key.<TestSpec, String>of(
                    "history",
                    Scalars.TEXT,
                    TestSpec::history,
                    "The file in /data in which the commands record their operations, in a format that `orrery check` reads. With the value output, the services and the test print their operations as JSON lines instead. 'checks' and 'thresholds' apply to the history.")
            .defaultDescription("none")
            .examples("/data/ops.jsonl", TestSpec.OUTPUT)
            .exampleSiblings(A_COMMAND);

    private static final Key<TestSpec, String> MODEL = Key.<TestSpec, String>of(
                    "model",
                    new Vocabulary(
                            "model",
                            ProblemCode.UNKNOWN_CHECK,
                            scope -> Optional.of(HistoryChecker.all().stream()
                                    .map(HistoryChecker::model)
                                    .toList())),
                    TestSpec::model,
                    "The model against which the history is checked, as in `orrery check --model`.")
            .defaultDescription("detected from the operations")
            .examples("register", "set")
            .exampleSiblings(A_COMMAND + ", history: /data/ops.jsonl");

    private static final Key<TestSpec, Boolean> ALL_SIDES = Key.<TestSpec, Boolean>of(
                    "reaches-all-sides",
                    Scalars.FLAG,
                    TestSpec::reachesAllSides,
                    "Whether the test reaches all sides of a partition that does not name it. If false, it joins the remaining nodes, and cannot observe split brain.")
            .defaultDescription("true")
            .examples("true", "false")
            .exampleSiblings(A_COMMAND);

    static final Shape<TestSpec> SHAPE = INPUTS.addTo(Shape.<TestSpec>of(
                            "test",
                            "The commands whose exit status is the verdict. They run on the node test, which only network faults can affect.",
                            "services: {cache: {redis: []}}\ntest: {…}")
                    .key(RUN)
                    .key(VERIFY))
            .key(TIMEOUT)
            .key(HISTORY)
            .key(MODEL)
            .key(ALL_SIDES)
            .rule(TestKeys::checkHistory)
            .alias(Alias.of("command", RUN.name()))
            .shortForm(List.of(RUN))
            .rule((values, scope) -> Limits.atMost(values, scope, TIMEOUT, Scenario.MAX_DURATION))
            .rule((values, scope) -> {
                if (!values.has(RUN) && !values.has(VERIFY)) {
                    scope.problem(
                            ProblemCode.MISSING_KEY,
                            values.mapping(),
                            "the test has no command: add 'run', 'verify' or both");
                }
            })
            .make((values, scope) -> new TestSpec(
                    values.find(RUN),
                    values.find(VERIFY),
                    INPUTS.read(values, /* hasCommand= */ true, scope),
                    values.get(TIMEOUT),
                    values.find(HISTORY),
                    values.find(MODEL),
                    Objects.requireNonNullElse(values.find(ALL_SIDES), true)));

    private TestKeys() {}

    private static void checkHistory(Values values, Scope scope) {
        String history = values.find(HISTORY);
        if (history != null && !history.startsWith("/data/") && !history.equals(TestSpec.OUTPUT)) {
            scope.problem(
                    ProblemCode.UNUSABLE_FILE,
                    values.at(HISTORY),
                    "the history must be on the test's disk: use a path such as /data/ops.jsonl, or 'output' for printed events");
        } else if (values.has(MODEL) && !values.has(HISTORY)) {
            scope.problem(ProblemCode.NEEDS_ANOTHER_KEY, values.at(MODEL), "'model' has no effect without 'history'");
        }
    }
}
