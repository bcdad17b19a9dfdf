package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.ServiceSystem.TestSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import java.util.List;

/** Keys of the test of services: {@code test: {run: ./load.sh, verify: ./check.sh}}. */
final class TestKeys {
    private static final String A_COMMAND = "run: ./test.sh";

    // The commands cannot be lists of words, because a list of scripts would run only its first script, and pass.
    private static final Key<TestSpec, String> RUN = Key.<TestSpec, String>of(
                    "run",
                    ProgramKeys.SCRIPT,
                    TestSpec::run,
                    "The command that runs during the faults. It starts when all services are ready.")
            .defaultDescription("none")
            .examples("python3 place_orders.py", "node load.js");
    private static final Key<TestSpec, String> VERIFY = Key.<TestSpec, String>of(
                    "verify",
                    ProgramKeys.SCRIPT,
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

    static final Shape<TestSpec> SHAPE = INPUTS.addTo(Shape.<TestSpec>of(
                            "test",
                            "The commands whose exit status is the verdict. They run on the node test, which only network faults can affect.",
                            "services: {cache: {redis: []}}\ntest: {…}")
                    .key(RUN)
                    .key(VERIFY))
            .key(TIMEOUT)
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
                    values.get(TIMEOUT)));

    private TestKeys() {}
}
