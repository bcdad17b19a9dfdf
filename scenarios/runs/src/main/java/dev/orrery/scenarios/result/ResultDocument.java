package dev.orrery.scenarios.result;

import java.util.List;

/**
 * The content of {@code result.json}.
 *
 * @param reproduce the command that repeats the run
 * @param arguments the scenario and the options in that command; empty if it is not {@code orrery run}
 */
public record ResultDocument(RunResult result, String reproduce, List<String> arguments) {
    /** Creates the document of a run that the command line did not start. */
    public ResultDocument(RunResult result, String reproduce) {
        this(result, reproduce, List.of());
    }
}
