package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.history.Keyword;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The operations that a system refused. */
public final class Refusals {
    /** The name that stands in place of a failed check. */
    public static final String NAME = "refused operations";

    /** The maximum number of reasons that are described. */
    private static final int MAX_REASONS = 3;

    private final FinishedRun run;

    /** The meanings of the system's codes. */
    private final Map<String, String> errors;

    /** Equal operations that were refused for the same reason. */
    private record Refusal(String client, String f, String key, String reason) {
        static Refusal of(Operation operation) {
            return new Refusal(
                    operation.client(),
                    operation.f(),
                    operation.key() == null ? "" : " on key " + operation.key(),
                    operation.output() instanceof Keyword code ? code.name() : String.valueOf(operation.error()));
        }
    }

    Refusals(FinishedRun run, Map<String, String> errors) {
        this.run = run;
        this.errors = errors;
    }

    /** Returns the operations that failed, or were answered with the code of an error. */
    List<Operation> operations() {
        return run.history().operations().stream()
                .filter(operation -> operation.outcome() == Outcome.FAIL || isErrorCode(operation))
                .toList();
    }

    /** Returns whether an operation was answered with the code of an error, such as {@code ebusy}. */
    private static boolean isErrorCode(Operation operation) {
        return operation.outcome() == Outcome.OK && operation.output() instanceof Keyword;
    }

    /** Describes the refused operations, those with the most frequent reason first. */
    String describe() {
        Map<Refusal, List<Operation>> refusals = operations().stream()
                .collect(Collectors.groupingBy(Refusal::of, LinkedHashMap::new, Collectors.toList()));
        return refusals.entrySet().stream()
                .sorted(Comparator.comparingInt(refusal -> -refusal.getValue().size()))
                .limit(MAX_REASONS)
                .map(refusal -> describe(refusal.getKey(), refusal.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private String describe(Refusal refusal, List<Operation> refused) {
        Operation first = refused.get(0);
        Operation last = refused.get(refused.size() - 1);
        String meaning = errors.get(refusal.reason());
        return refusal.client() + "'s " + refusal.f() + refusal.key() + " was rejected "
                + (refused.size() == 1
                        ? "at " + Durations.brief(first.invokedAt())
                        : refused.size() + " times from " + Durations.brief(first.invokedAt()) + " to "
                                + Durations.brief(last.invokedAt()))
                + ": " + refusal.reason()
                + (meaning == null ? "" : "\n" + refusal.reason() + ": " + meaning);
    }
}
