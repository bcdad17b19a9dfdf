package dev.orrery.junit;

import dev.orrery.scenarios.Scenario;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.time.Durations;
import dev.orrery.sim.workload.FinalReads;
import dev.orrery.sim.workload.Workload;
import dev.orrery.sim.workload.WorkloadConfig;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A check that a system comes to rest: a minute after the last fault and the last {@code add}, reads no longer change, and all copies give the same
 * answer. The order in a list does not count.
 *
 * @param copies keys of the reads
 */
record QuietAndEqual(List<String> copies) implements HistoryCheck {
    private static final String NAME = "quiet-and-equal";
    private static final long QUIET_NANOS = 60_000_000_000L;
    private static final long READING_NANOS = 5_000_000_000L;

    /** Returns the workload with this check. */
    static TrialWorkload workload(List<String> copies) {
        return new TrialWorkload(
                config -> new AddsThenReads(copies, config),
                List.of(new Check.OnHistory(
                        NAME,
                        "A minute after the last fault and the last add, reads no longer change, and all"
                                + " replicas are equal.",
                        () -> new QuietAndEqual(copies))));
    }

    /** Returns a scenario whose faults end when its load does, or earlier. */
    static Scenario healed(Scenario scenario, Consumer<String> notes) {
        long end = scenario.duration() - READING_NANOS - QUIET_NANOS;
        if (end <= 0) {
            throw new IllegalArgumentException("the run is too short for quietAndEqual: it must last longer than "
                    + Durations.format(QUIET_NANOS + READING_NANOS) + ", such as 85s");
        }
        FaultPlan plan = scenario.faults();
        Heal heal = plan.heal();
        if (plan.equals(FaultPlan.NONE) || (heal != null && heal.at() <= end)) {
            return scenario;
        }
        AutomaticHeal.reportShortened(scenario, end, notes);
        return scenario.withFaults(new FaultPlan(
                plan.faults(),
                plan.nemesis(),
                new Heal(end, Heal.ALL, heal == null ? TrialScenario.CONVERGE_WITHIN : heal.convergeWithin())));
    }

    /** Clients that add distinct numbers, and at the end read one copy after the other, again and again. */
    private record AddsThenReads(List<String> copies, WorkloadConfig config) implements Workload {
        @Override
        public Invocation next(int client, long ordinal, RandomStream random) {
            return new Invocation("add", null, 1 + client + ordinal * config.clients());
        }

        @Override
        public FinalReads finalReads() {
            long at = config.durationNanos() - READING_NANOS;
            // Shrinking tries shorter runs, which must not read earlier.
            return new FinalReads(Math.max(0, at - QUIET_NANOS), Math.max(QUIET_NANOS, at));
        }

        @Override
        public Invocation finalRead(@Nullable Invocation previous, @Nullable Object answer) {
            int next = previous == null ? 0 : copies.indexOf(String.valueOf(previous.key())) + 1;
            return new Invocation("read", copies.get(next % copies.size()), null);
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        Map<String, Operation> firstReads = new LinkedHashMap<>();
        long reads = 0;
        for (Operation read : history.operations()) {
            if (read.f().equals("read") && read.outcome() == Outcome.OK) {
                reads++;
                Operation first = firstReads.computeIfAbsent(String.valueOf(read.key()), key -> read);
                if (!content(first).equals(content(read))) {
                    return violation("still-changes", read.key() + " still changes", first, read);
                }
            }
        }
        Operation before = null;
        for (String copy : copies) {
            Operation read = firstReads.get(copy);
            if (read == null) {
                return CheckResult.inconclusive(NAME, "no read of " + copy + " got a response");
            }
            if (before != null && !content(before).equals(content(read))) {
                return violation("replicas-differ", before.key() + " and " + copy + " differ", before, read);
            }
            before = read;
        }
        return CheckResult.pass(
                NAME, Counted.of(reads, "read") + " of " + String.join(", ", copies) + " returned the same value");
    }

    /** Returns the number of times that each element is in an answer. An answer that is not a list counts as one element. */
    private static Map<String, Long> content(Operation read) {
        return read.output() instanceof Collection<?>
                ? ExactlyOnce.count(read)
                : Map.of(String.valueOf(read.output()), 1L);
    }

    private static CheckResult violation(String kind, String symptom, Operation one, Operation other) {
        return CheckResult.fail(
                        NAME,
                        symptom + " a minute after the last fault and the last add: " + difference(one, other),
                        List.of(one.index(), other.index()))
                .ofKind(kind);
    }

    private static String difference(Operation one, Operation other) {
        Map<String, Long> here = content(one);
        Map<String, Long> there = content(other);
        for (Map.Entry<String, Long> element : here.entrySet()) {
            long count = there.getOrDefault(element.getKey(), 0L);
            if (count != element.getValue()) {
                return element.getKey() + " is " + Counted.times(element.getValue()) + " in "
                        + OperationText.nameAndClient(one) + ", and " + (count == 0 ? "not" : Counted.times(count))
                        + " in " + OperationText.nameAndClient(other);
            }
        }
        return difference(other, one);
    }
}
