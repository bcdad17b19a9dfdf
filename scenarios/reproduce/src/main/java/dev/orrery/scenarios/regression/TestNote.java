package dev.orrery.scenarios.regression;

import dev.orrery.scenarios.language.Problem;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.sim.history.ControlCharacters;
import java.util.List;
import java.util.Optional;

/** The comment in a scenario that a JUnit test wrote. Only the test can create its system, so the commands refer to the test. */
public final class TestNote {
    private static final String PREFIX = "# JUnit test: ";

    private TestNote() {}

    /** Returns the comment, given the command that reruns and explains the failure. */
    public static String comment(String command) {
        return PREFIX + command + "\n";
    }

    /** Returns what to do with a scenario whose errors name an unknown system or workload; empty if no test wrote it. */
    public static Optional<String> adviceIn(String scenario, List<Problem> errors) {
        return errors.stream()
                        .anyMatch(error -> error.code() == ProblemCode.UNKNOWN_SYSTEM
                                || error.code() == ProblemCode.UNKNOWN_WORKLOAD)
                ? adviceIn(scenario)
                : Optional.empty();
    }

    /** Returns what to do with a scenario that cannot be read without its test; empty if no test wrote it. */
    public static Optional<String> adviceIn(String scenario) {
        return scenario.lines()
                .filter(line -> line.startsWith(PREFIX))
                .findFirst()
                .map(line -> "only its JUnit test can create this system. To rerun and explain the failure, run: "
                        + ControlCharacters.escape(line.substring(PREFIX.length())));
    }
}
