package dev.orrery.scenarios.bench;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.algorithms.hashing.Placement;

/** Quick measurements of a single placement; {@link BenchmarkGroup#HASHING} measures more precisely. */
public final class PlacementSpeed {
    private static final BenchmarkRunner RUNNER = new BenchmarkRunner(5, 4_000_000);

    private PlacementSpeed() {}

    /** Returns the time to hash a key and find its node, divided by the time to hash it. */
    public static double lookup(Placement placement) {
        return RUNNER.measure(new BenchmarkCase(
                        "lookup",
                        FigureUnit.KEYS_PER_SECOND,
                        () -> HashingBenchmarks.lookups(placement),
                        HashingBenchmarks::hashes))
                .ratio();
    }

    /** Returns the microseconds to add or remove one member. */
    public static double change(Placement placement) {
        Placement[] last = {placement};
        Work changes = events -> {
            for (long i = 0; i < events; i++) {
                Members members = last[0].members();
                last[0] = last[0].with(
                        members.size() == placement.members().size()
                                ? members.join(new Member("z"))
                                : members.leave("z"));
            }
            return events;
        };
        return RUNNER.measure(new BenchmarkCase("change", FigureUnit.MICROSECONDS, () -> changes, () -> changes))
                .value();
    }
}
