package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.NodeRemoval;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.fault.FaultPlan;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Timing;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.workload.OperationId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reductions that search for the same failure with other seeds. A failure that depends on many random choices
 * disappears when one of them changes, so it cannot be reduced further with its own seed.
 */
final class OtherSeeds {
    private OtherSeeds() {}

    /**
     * Searches for the same failure in a shorter run with another seed. A failure that depends on a long chain of
     * random choices disappears when one of them changes, so it cannot be reduced step by step; but with another seed,
     * it may occur earlier.
     *
     * <p>The seeds are derived from the seed of the run, so the search is reproducible.
     */
    static final class EarlierFailure {
        /** The minimum duration, in nanoseconds: before that, hardly any system does anything. */
        private static final long MIN_DURATION = 100_000_000;

        /** The number of seeds to try for each duration. */
        private static final int TRIES = 100;

        private EarlierFailure() {}

        /** Returns whether the faults or their times depend on the seed. */
        static boolean hasRandomFaults(Scenario scenario) {
            return scenario.faults().nemesis() != null
                    || !scenario.faults().faults().stream().allMatch(fault -> fault.timing() instanceof Timing.At);
        }

        /**
         * Returns a failing scenario of at most half the duration, with the executed faults and its seed.
         *
         * @param failedAt the time of the original failure, in nanoseconds of virtual time
         */
        static Optional<Scenario> find(Scenario origin, long failedAt, Seed seed, Oracle oracle) {
            for (long duration : RoundDurations.below(failedAt / 2)) {
                for (int number = 0; number < TRIES && duration >= MIN_DURATION; number++) {
                    Seed other = new Seed(Mix.combine(seed.value(), number));
                    Optional<Scenario> found = failing(origin, duration, other, oracle);
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
            return Optional.empty();
        }

        private static Optional<Scenario> failing(Scenario origin, long duration, Seed seed, Oracle oracle) {
            Scenario candidate = origin.withSeed(seed)
                    .withDuration(duration)
                    .withFaults(new FaultPlan(
                            origin.faults().faults(), origin.faults().nemesis(), null));
            FinishedRun run = oracle.tryOut(candidate);
            return run != null
                            && Signature.of(run.result())
                                    .filter(oracle.wanted()::matches)
                                    .isPresent()
                    ? StartingPoint.of(run, candidate, oracle, seed)
                    : Optional.empty();
        }
    }

    /**
     * Removes faults that only made the failure more likely: without such a fault, this seed passes, but another one
     * has the same failure. An example is a fault that makes a certain server the leader, which happens by itself with
     * some seeds.
     *
     * <p>This takes many runs, so it is done only if too many faults remain for the run to be understood.
     */
    static final class WithoutOptionalFaults {
        /** The number of faults up to which a run is easy to understand. */
        static final int FEW_FAULTS = 3;

        /** The last seed to try, from 1. */
        private static final int SEEDS = 50;

        private WithoutOptionalFaults() {}

        static Scenario reduce(Scenario scenario, Oracle oracle) {
            List<PlannedFault> faults = scenario.faults().faults();
            for (int index = 0; index < faults.size() && faults.size() > FEW_FAULTS; index++) {
                List<PlannedFault> remaining = new ArrayList<>(faults);
                remaining.remove(index);
                Scenario fewer = FewerFaults.with(scenario, remaining);
                for (int seed = 1; seed <= SEEDS; seed++) {
                    // With another seed, the same failure may occur later.
                    Scenario candidate =
                            fewer.withSeed(new Seed(seed)).withDuration(oracle.doubled(scenario.duration()));
                    if (oracle.fails(candidate)) {
                        return candidate;
                    }
                }
            }
            return scenario;
        }
    }

    /**
     * Searches for the same failure in a much smaller scenario: with few clients and keys, or a single operation, and
     * with early faults. With the current seed, only the large scenario fails, because each reduction changes the
     * random choices. But a failure that occurs by chance in the large scenario also occurs in a small one, with one of
     * many seeds.
     *
     * <p>This takes many short runs, so it is done only if the other reductions leave too much to read.
     */
    static final class SmallerScenario {
        /** The number of decisions up to which a run is easy to understand. */
        private static final int FEW_DECISIONS = 20;

        /** The last seed to try, from 1: enough to find a failure of one in a hundred seeds almost always. */
        private static final int SEEDS = 500;

        private static final int MAX_LONGER = 3;
        private static final int FEW_CLIENTS = 4;
        private static final int FEW_KEYS = 4;

        /** The pause to leave between faults, in nanoseconds: enough to elect a leader and execute operations. */
        private static final long MAX_PAUSE = 500_000_000;

        private SmallerScenario() {}

        static Scenario reduce(Scenario scenario, Oracle oracle) {
            RunSize size = size(scenario, oracle);
            if (size.decisions() <= FEW_DECISIONS) {
                return scenario;
            }
            // The original latencies are the most random. Its deliveries would hit other messages with another seed.
            Scenario small = withEarlierFaults(withFewKeys(withFewClients(scenario)), oracle)
                    .withNetwork(oracle.origin().network().withDeliveries(List.of()));
            List<Scenario> longer = new ArrayList<>();
            for (Scenario smaller : List.of(withFirstOperation(small), withAllOperations(small))) {
                for (int seed = 1; seed <= SEEDS && longer.size() < MAX_LONGER; seed++) {
                    Scenario candidate = smaller.withSeed(new Seed(seed));
                    if (oracle.fails(candidate)) {
                        if (size(candidate, oracle).events() < size.events()) {
                            return candidate;
                        }
                        longer.add(candidate);
                    }
                }
            }
            // A longer run may still need fewer of its operations.
            return longer.stream()
                    .map(each -> SimplerFaults.reduce(ShorterRun.reduce(each, oracle), oracle))
                    .map(each -> FewerOperations.reduce(each, oracle))
                    .filter(each -> size(each, oracle).decisions() < size.decisions())
                    .findFirst()
                    .orElse(scenario);
        }

        private static RunSize size(Scenario scenario, Oracle oracle) {
            return RunSize.of(scenario, oracle.run(scenario));
        }

        private static Scenario withFewClients(Scenario scenario) {
            return scenario.workload().load().clients() > FEW_CLIENTS
                    ? NodeRemoval.withClients(scenario, FEW_CLIENTS)
                    : scenario;
        }

        private static Scenario withFewKeys(Scenario scenario) {
            return scenario.workload().keys().count() > FEW_KEYS
                    ? scenario.withWorkload(scenario.workload().withKeys(SimplerWorkload.uniform(FEW_KEYS)))
                    : scenario;
        }

        /**
         * Shortens the pauses between faults. The scenario then gets twice the remaining duration, because the failure
         * may occur later with another seed.
         */
        private static Scenario withEarlierFaults(Scenario scenario, Oracle oracle) {
            List<PlannedFault> faults = scenario.faults().faults();
            List<PlannedFault> earlier = ScenarioEdits.withShorterPauses(faults, MAX_PAUSE);
            long saved = lastTime(faults) - lastTime(earlier);
            return ScenarioEdits.withFaults(scenario, earlier)
                    .withDuration(oracle.doubled(scenario.duration() - saved));
        }

        private static long lastTime(List<PlannedFault> faults) {
            return faults.stream().mapToLong(ScenarioEdits::time).max().orElse(0);
        }

        private static Scenario withFirstOperation(Scenario scenario) {
            List<OperationId> turns = scenario.workload().only();
            return turns.isEmpty()
                    ? scenario
                    : scenario.withWorkload(scenario.workload().withOnly(List.of(turns.get(0))));
        }

        private static Scenario withAllOperations(Scenario scenario) {
            return scenario.withWorkload(scenario.workload().withOnly(List.of()));
        }
    }
}
