package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.trace.PlainValues;
import dev.orrery.sim.workload.OperationId;
import java.util.List;
import java.util.stream.Collectors;

/** The comments that describe the operations in a case's {@code workload.only}, such as {@code c3/6, # 20ms write of key 0: 7}. */
public final class OperationComments {
    private static final int MAX_OPERATIONS = 100;

    private OperationComments() {}

    /** Returns the scenario of a case with one commented line for each operation, unless there are too many. */
    public static String scenario(ShrinkResult shrunk) {
        List<OperationId> only = shrunk.subject().scenario().workload().only();
        if (only.isEmpty() || only.size() > MAX_OPERATIONS) {
            return shrunk.subject().text();
        }
        String lines = only.stream()
                .map(id -> "    " + id + "," + comment(id, only, shrunk.run()) + "\n")
                .collect(Collectors.joining());
        return shrunk.subject().text().replace("only: " + only, "only: [\n" + lines + "  ]");
    }

    private static String comment(OperationId id, List<OperationId> only, FinishedRun run) {
        PlainValues values = new PlainValues();
        return FewerOperations.load(run).stream()
                .filter(operation -> run.initialClient(operation).equals(id.client()))
                .skip(only.stream()
                        .filter(other -> other.client().equals(id.client()) && other.number() < id.number())
                        .count())
                .findFirst()
                .map(operation -> " # " + Durations.brief(operation.invokedAt()) + " " + values.text(operation.f())
                        + (operation.key() == null ? "" : " of key " + values.text(operation.key()))
                        + (operation.input() == null ? "" : ": " + values.text(operation.input())))
                .orElse("");
    }
}
