package dev.orrery.scenarios.sweep;

import dev.orrery.scenarios.invocation.Invocation;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Merges the parts of a sweep. */
public final class Merge {

    private Merge() {}

    /**
     * Merges parts in any order. Of a part that is given twice, the one with more seeds counts.
     *
     * @param parts one or more parts
     * @return the whole sweep, the same as if it had not been divided
     * @throws UsageException if they are parts of different sweeps, if seeds are missing, or if different parts have seeds
     *     in common
     */
    public static Part of(List<Part> parts) {
        SweepPlan whole = parts.get(0).plan().whole();
        List<SweepPlan> plans =
                parts.stream().map(part -> part.plan().whole()).distinct().toList();
        for (SweepPlan plan : plans) {
            for (SweepPlan other : plans) {
                String difference = difference(
                        plan,
                        other,
                        plan.inputs()
                                .limitedTo(other.inputs())
                                .changes(other.inputs().limitedTo(plan.inputs())));
                if (!difference.isEmpty()) {
                    throw new UsageException("these are parts of different sweeps: " + difference);
                }
            }
            whole.inputs()
                    .changes(plan.inputs())
                    .forEach(change -> Invocation.report("warning: between the parts, " + change));
        }
        List<String> wrong = new ArrayList<>();
        Tally tally = new Tally(whole.goals());
        long next = 0;
        for (Part part : distinct(parts)) {
            long from = part.plan().range().first() - whole.seeds().first();
            if (from > next) {
                wrong.add(missing(whole, next, from - 1, "no part contains them"));
            } else if (from < next) {
                wrong.add("part " + name(part) + " contains seeds of another part: " + text(whole, from, next - 1));
            }
            long until = from + part.plan().range().count();
            if (!part.isComplete()) {
                wrong.add(missing(
                        whole,
                        from + part.done(),
                        until - 1,
                        "part " + name(part) + " is not complete: resume it with --shard " + name(part) + " --resume"));
            }
            tally.add(part.tally());
            next = until;
        }
        if (next < whole.seeds().count()) {
            wrong.add(missing(whole, next, whole.seeds().count() - 1, "no part contains them"));
        }
        if (!wrong.isEmpty()) {
            throw new UsageException(String.join("\n", wrong));
        }
        return new Part(whole, next, tally, Ending.COMPLETE);
    }

    /** Returns the parts in the order of their seeds, without duplicates. */
    private static List<Part> distinct(List<Part> parts) {
        return parts.stream()
                .collect(Collectors.toMap(
                        Merge::name, part -> part, (one, other) -> one.done() >= other.done() ? one : other))
                .values()
                .stream()
                .sorted(Comparator.comparing((Part part) -> part.plan().range().first(), Long::compareUnsigned)
                        .thenComparing(part -> part.plan().of()))
                .toList();
    }

    /** Describes the differences between two sweeps; empty if there are none. */
    static String difference(SweepPlan one, SweepPlan other, List<String> changedInputs) {
        List<String> differences = new ArrayList<>();
        compare("scenario", one.scenario(), other.scenario(), differences);
        if (differences.isEmpty()) {
            differences.addAll(changedInputs);
        }
        compare("seeds", one.seeds().toString(), other.seeds().toString(), differences);
        compare("part", one.part() + "/" + one.of(), other.part() + "/" + other.of(), differences);
        return String.join(", ", differences);
    }

    private static void compare(String what, String one, String other, List<String> differences) {
        if (!one.equals(other)) {
            differences.add(what + " " + one + " and " + what + " " + other);
        }
    }

    private static String missing(SweepPlan whole, long from, long to, String why) {
        return "seeds are missing: " + text(whole, from, to) + "; " + why;
    }

    private static String text(SweepPlan whole, long from, long to) {
        long first = whole.seeds().first();
        return new SeedRange(first + from, first + to).toString();
    }

    private static String name(Part part) {
        return part.plan().part() + "/" + part.plan().of();
    }
}
