package dev.orrery.scenarios.study.capacity;

import dev.orrery.reports.plot.Table;
import dev.orrery.reports.plot.TableBuilder;
import dev.orrery.scenarios.study.trials.ParallelSteps;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The limit of a cluster, found by doubling one resource after the other under a load that is a quarter too high. How busy something is does
 * not tell, since a disk may sync all the time and each time for more requests.
 *
 * @param over the load that is too high
 * @param trials the same load with twice as much of each resource
 */
record Bottleneck(LoadPoint over, List<Trial> trials) {
    /** The load that is too high, in percent of the highest good one. */
    static final int TOO_HIGH_PERCENT = 125;

    /** The behaviour of the cluster with twice as much of a resource, and whether that is enough for the load. */
    record Trial(Resource resource, LoadPoint point, boolean helps) {}

    /** Finds the bottleneck of a cluster whose highest good load is known. */
    static Bottleneck of(CapacitySearch search, ParallelSteps steps) {
        LoadTest test = search.test();
        LoadPoint over;
        long rate = search.best();
        do {
            rate = Math.max(rate + 1, rate * TOO_HIGH_PERCENT / 100);
            search.measure(List.of(rate));
            over = search.points().ceilingEntry(rate).getValue();
        } while (test.isGood(over));
        long tooHigh = rate;
        List<Resource> resources = Resource.of(test.scenario(), test.clients());
        List<Trial> trials = steps.map(resources.size(), i -> {
            Resource resource = resources.get(i);
            LoadPoint point = LoadTest.of(resource.doubled(), test.seed(), test.limit(), resource.clients())
                    .measure(tooHigh);
            return new Trial(resource, point, test.isGood(point));
        });
        return new Bottleneck(over, trials);
    }

    /** Returns the limit, such as {@code the CPUs are the bottleneck}. */
    String claim() {
        return limit().map(trial -> trial.resource().claim()).orElse("the bottleneck was not found");
    }

    /** Returns how the claim was verified. */
    String evidence() {
        String without = "at " + CapacityTables.rate(over.rate())
                + (over.p99() == LoadPoint.NEVER
                        ? ", more than 1% get no response"
                        : ", p99 is " + CapacityTables.latency(over.p99()));
        return limit().map(trial -> without + "; with " + trial.resource().name() + " p99 is "
                        + CapacityTables.latency(trial.point().p99()))
                .orElseGet(() -> without + ", and none of these alone is enough: "
                        + trials.stream().map(trial -> trial.resource().name()).collect(Collectors.joining(", ")));
    }

    private Optional<Trial> limit() {
        return trials.stream().filter(Trial::helps).findFirst();
    }

    Table table() {
        return new TableBuilder<>(trials)
                .column("change", trial -> trial.resource().name())
                .column("p99", trial -> CapacityTables.latency(trial.point().p99()))
                .column("enough", trial -> trial.helps() ? "yes" : "no")
                .build(
                        "bottleneck",
                        "What would help: " + CapacityTables.rate(over.rate()) + " with each resource doubled");
    }
}
