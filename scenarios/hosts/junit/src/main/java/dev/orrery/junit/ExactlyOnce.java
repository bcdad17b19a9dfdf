package dev.orrery.junit;

import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Distinct numbers that clients add, such as those of orders, and the lists of them that the system keeps. An acknowledged number must be in
 * the last read of each list exactly once. Any other number must be in all lists once, or in none. Numbers of the last seconds do not count,
 * since
 * the system may still work on them.
 *
 * @param lists keys of the lists
 */
record ExactlyOnce(List<String> lists) implements HistoryCheck {
    private static final String NAME = "exactly-once";

    /** The virtual time that the system has to bring a number into all lists. */
    private static final long SETTLING_NANOS = 5_000_000_000L;

    private static final int PERCENT_OF_READS = 25;

    /** Returns the workload with this check. */
    static TrialWorkload workload(List<String> lists) {
        return new TrialWorkload(
                config -> (client, ordinal, random) -> next(lists, config, client, ordinal, random),
                List.of(new Check.OnHistory(
                        NAME,
                        "Each number that a client adds appears exactly once in every list. If the add"
                                + " got no response, it may instead appear in none.",
                        () -> new ExactlyOnce(lists))));
    }

    private static Invocation next(
            List<String> lists, WorkloadConfig config, int client, long ordinal, RandomStream random) {
        return random.below(100) < PERCENT_OF_READS
                ? new Invocation("read", random.pick(lists), null)
                : new Invocation("add", null, 1 + client + ordinal * config.clients());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        Map<String, Operation> reads = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            if (operation.f().equals("read") && operation.outcome() == Outcome.OK) {
                reads.put(String.valueOf(operation.key()), operation);
            }
        }
        for (String list : lists) {
            if (!reads.containsKey(list)) {
                return CheckResult.inconclusive(NAME, "no read of " + list + " got a response");
            }
        }
        Map<String, Map<String, Long>> counts = new LinkedHashMap<>();
        reads.forEach((list, read) -> counts.put(list, count(read)));
        long settled =
                reads.values().stream().mapToLong(Operation::invokedAt).min().orElse(0) - SETTLING_NANOS;
        Set<String> unknown = new TreeSet<>();
        counts.values().forEach(each -> unknown.addAll(each.keySet()));
        List<Operation> wrong = new ArrayList<>();
        long checked = 0;
        for (Operation add : history.operations()) {
            if (add.f().equals("add")) {
                unknown.remove(String.valueOf(add.input()));
                if (add.completedAt() != Operation.NEVER && add.completedAt() <= settled) {
                    checked++;
                    if (!isRight(add, counts.values())) {
                        wrong.add(add);
                    }
                } else if (counts.values().stream()
                        .anyMatch(list -> list.getOrDefault(String.valueOf(add.input()), 0L) > 1)) {
                    wrong.add(add);
                }
            }
        }
        if (!wrong.isEmpty()) {
            return violation(wrong, counts, reads);
        }
        if (!unknown.isEmpty()) {
            return CheckResult.fail(
                            NAME,
                            "the lists have elements that no client added: " + OperationText.list(unknown),
                            indices(reads.values()))
                    .ofKind("unknown-element");
        }
        return checked == 0
                ? CheckResult.inconclusive(
                        NAME, "no add completed more than 5s before the last reads: make the run longer")
                : CheckResult.pass(
                        NAME, Counted.of(checked, "add") + " had the same effect on " + String.join(", ", lists));
    }

    /** Returns the number of times that each element is in the answer of a read. */
    static Map<String, Long> count(Operation read) {
        if (!(read.output() instanceof Collection<?> elements)) {
            throw new IllegalArgumentException(OperationText.nameAndClient(read) + " must return a list, not "
                    + OperationText.value(read.output()));
        }
        return elements.stream()
                .collect(Collectors.groupingBy(String::valueOf, LinkedHashMap::new, Collectors.counting()));
    }

    private static boolean isRight(Operation add, Collection<Map<String, Long>> counts) {
        List<Long> found = counts.stream()
                .map(list -> list.getOrDefault(String.valueOf(add.input()), 0L))
                .distinct()
                .toList();
        return found.equals(List.of(1L)) || (found.equals(List.of(0L)) && add.outcome() != Outcome.OK);
    }

    private CheckResult violation(
            List<Operation> wrong, Map<String, Map<String, Long>> counts, Map<String, Operation> reads) {
        Operation first = wrong.get(0);
        String places = lists.stream()
                .map(list -> {
                    long count = counts.getOrDefault(list, Collections.emptyMap())
                            .getOrDefault(String.valueOf(first.input()), 0L);
                    return (count == 0 ? "not" : Counted.times(count)) + " in " + list;
                })
                .collect(Collectors.joining(", "));
        List<Long> found = counts.values().stream()
                .map(list -> list.getOrDefault(String.valueOf(first.input()), 0L))
                .toList();
        boolean isDuplicate = found.stream().anyMatch(count -> count > 1);
        boolean isLost = found.stream().allMatch(count -> count == 0);
        List<Operation> involved = new ArrayList<>(List.of(first));
        involved.addAll(reads.values());
        return CheckResult.fail(
                        NAME,
                        first.input() + " is " + places + "; " + OperationText.nameAndClient(first) + " was "
                                + (first.outcome() == Outcome.OK ? "" : "not ") + "acknowledged"
                                + (wrong.size() == 1 ? "" : "; " + (wrong.size() - 1) + " more numbers are wrong"),
                        indices(involved))
                .ofKind(isDuplicate ? "duplicate-element" : isLost ? "lost-element" : "partial-add");
    }

    private static List<Integer> indices(Collection<Operation> operations) {
        return operations.stream().map(Operation::index).toList();
    }
}
