package dev.orrery.scenarios.campaign;

import dev.orrery.algorithms.mutant.Mutants;
import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.campaign.Search.Turn;
import dev.orrery.scenarios.coverage.Coverage;
import dev.orrery.scenarios.hunt.Variation;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.output.Fingerprint;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.result.RunOutcome;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.scenarios.seeds.Ending;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.scenarios.source.ScenarioText;
import dev.orrery.scenarios.sweep.Group;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.Summary;
import dev.orrery.scenarios.sweep.Sweep;
import dev.orrery.scenarios.sweep.SweepPlan;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Options;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Searches for one planted bug, or for an unknown one: runs the scenarios of an algorithm family in turns, with some
 * seeds at a time, until a run fails that does not fail without the bug. Scenarios, bug, version and the range of runs determine the result.
 */
public final class Campaign {
    private static final String MUTANT = "mutant";

    private final Map<Turn, Subject> subjects = new LinkedHashMap<>();
    private final String mutant;
    private final int jobs;
    private final RunRange range;
    private final Progress progress;
    private long runs;
    private long inconclusive;
    private long events;
    private final Coverage coverage = new Coverage();
    private long unconfirmed;
    private CampaignResult.@Nullable Failure firstUnconfirmed;

    /**
     * A range of the runs of a campaign, in their order.
     *
     * @param skipped the number of runs before the range, at least 0
     * @param runs the number of runs in the range, at least 1
     */
    public record RunRange(long skipped, long runs) {}

    /** Some seeds of one scenario. */
    record Batch(Turn turn, SeedRange seeds) {}

    private Campaign(String mutant, RunRange range, int jobs, Progress progress) {
        this.mutant = mutant;
        this.jobs = jobs;
        this.range = range;
        this.progress = progress;
    }

    /** Returns the scenarios of a family by name, in the order of execution. */
    public static Map<String, Scenario> scenarios(MutantFamily family) {
        Map<String, Scenario> scenarios = new LinkedHashMap<>();
        family.scenarios().forEach(name -> scenarios.put(name, read(name)));
        return scenarios;
    }

    /** Returns the scenarios of a search. The search for an unknown bug also runs each system with each of its workloads. */
    static Map<String, Scenario> scenarios(MutantFamily family, String mutant) {
        Map<String, Scenario> scenarios = scenarios(family);
        if (mutant.equals(Mutants.NONE)) {
            scenarios.putAll(PlainScenarios.of(family));
        }
        return scenarios;
    }

    /**
     * Runs scenarios and their variations until the bug is found.
     *
     * @param mutant the code of a planted bug, or {@link Mutants#NONE}
     * @param range the runs to execute, of all scenarios together
     * @param jobs the number of threads, at least 1
     * @param progress receives the number of runs, and may cancel the campaign
     */
    public static CampaignResult run(
            Map<String, Scenario> scenarios,
            Search search,
            String mutant,
            RunRange range,
            int jobs,
            Progress progress) {
        Campaign campaign = new Campaign(mutant, range, jobs, progress);
        List<Turn> turns = search.turns(scenarios.keySet());
        for (Turn turn : turns) {
            Scenario scenario = Objects.requireNonNull(scenarios.get(turn.scenario()));
            campaign.subjects.put(turn, subject(turn.varied() ? scenario.withHunt(true) : scenario, mutant));
        }
        return campaign.run(new Batches(turns, name -> PlainScenarios.weight(name, scenarios), range));
    }

    /**
     * Returns whether a run also fails when its planted bug is removed, so that its failure says nothing about that bug.
     *
     * @param scenario a scenario without {@code hunt}, since a seed may draw another variation once the bug is removed
     */
    public static boolean failsWithoutBug(Scenario scenario, Seed seed) {
        Subject correct = subject(scenario, Mutants.NONE);
        try {
            return Signature.of(Runs.run(correct, seed, RunOptions.LEAN).result())
                    .isPresent();
        } catch (RuntimeException crash) {
            return true;
        }
    }

    static Subject subject(Scenario scenario, String mutant) {
        SystemSpec system =
                canPlant(Mutants.NONE, scenario) ? scenario.system().with(MUTANT, mutant) : scenario.system();
        // Only a hunt needs open durations. Shrinking keeps nothing but explicit options.
        for (Option<?> option : system.provider().options()) {
            String text = Objects.requireNonNull(system.options().texts().get(option.name()));
            if (!scenario.hunt() && !text.equals(option.initial())) {
                system = system.with(option.name(), text);
            }
        }
        Scenario changed = scenario.withSystem(system);
        return Subject.of(changed, ScenarioWriter.write(changed));
    }

    /** Returns whether the system of a scenario has a planted bug with this code. */
    public static boolean canPlant(String code, Scenario scenario) {
        return scenario.system().provider().options().stream()
                .anyMatch(option -> option.name().equals(MUTANT)
                        && option.form() instanceof Option.Form.Choice choice
                        && choice.words().contains(code));
    }

    static Scenario read(String name) {
        return withOpenDurations(
                Objects.requireNonNull(ScenarioText.bundled(name).scenario()));
    }

    /** Turns the system's durations into defaults, which a variation may change. A campaign's scenario sets them only to keep its runs short. */
    static Scenario withOpenDurations(Scenario scenario) {
        SystemSpec system = scenario.system();
        Options options = Options.initial(system.provider().options());
        for (Option<?> option : system.provider().options()) {
            String text = Objects.requireNonNull(system.options().texts().get(option.name()));
            if (system.options().isChosen(option)) {
                options = option.anyDuration() == null
                        ? options.with(option.name(), text)
                        : options.withDefault(option, text);
            }
        }
        return scenario.withSystem(system.withOptions(options));
    }

    private CampaignResult run(Batches batches) {
        while (batches.hasNext()) {
            Batch batch = batches.next();
            Subject subject = Objects.requireNonNull(subjects.get(batch.turn()));
            String name = batch.turn().scenario();
            long next = batch.seeds().first();
            while (next <= batch.seeds().last()) {
                Part part =
                        sweep(name, subject, new SeedRange(next, batch.seeds().last()));
                CampaignResult.Failure failure = count(name, subject, new Summary(part));
                if (failure == null) {
                    if (part.ending() != Ending.COMPLETE) {
                        return result(null, false);
                    }
                    break;
                }
                if (mutant.equals(Mutants.NONE)
                        || !failsWithoutBug(failure.subject().scenario(), failure.seed())) {
                    return result(failure, true);
                }
                if (unconfirmed++ == 0) {
                    firstUnconfirmed = failure;
                }
                next = failure.seed().value() + 1;
            }
        }
        return result(null, true);
    }

    private CampaignResult result(CampaignResult.@Nullable Failure failure, boolean complete) {
        return new CampaignResult(
                mutant, failure, unconfirmed, firstUnconfirmed, runs, inconclusive, events, coverage, complete);
    }

    /** Adds a part to the totals, and returns its first failure. */
    private CampaignResult.@Nullable Failure count(String name, Subject subject, Summary summary) {
        runs += summary.seeds();
        inconclusive += summary.inconclusive();
        events += summary.events();
        coverage.add(summary.coverage());
        List<Group> failures = summary.failures();
        if (failures.isEmpty()) {
            return null;
        }
        Group failure = failures.get(0);
        Seed seed = new Seed(failure.smallest());
        return new CampaignResult.Failure(
                name,
                subject.scenario().hunt(),
                subject(Variation.of(subject.scenario(), seed), mutant),
                seed,
                failure.signature(),
                failure.message());
    }

    private Part sweep(String name, Subject subject, SeedRange seeds) {
        SweepPlan plan =
                new SweepPlan(name, List.of(), Fingerprint.of(subject), RunOutcome.PASS, List.of(), seeds, 1, 1);
        long before = runs;
        try {
            return Sweep.run(subject, plan, new Sweep.Limits(jobs, true, Long.MAX_VALUE), new Sweep.Listener() {
                @Override
                public void report(long done, long total) {
                    progress.report(before + done, range.runs());
                }

                @Override
                public boolean isCancelled() {
                    return progress.isCancelled();
                }
            });
        } catch (FolderException impossible) {
            throw new IllegalStateException("a sweep without a folder cannot fail to write", impossible);
        }
    }

    /**
     * The order of the runs: some seeds of the first scenario, as many of the next, and so on; then the following
     * seeds, with more of each scenario in every further round.
     */
    static final class Batches {
        /** The number of seeds of each scenario, by round. Most bugs show in the first seeds of some scenario, so each has its turn early. */
        private static final List<Long> SIZES = List.of(2L, 6L, 12L, 40L, 80L, 160L, 320L);

        private final List<Turn> turns;
        private final ToIntFunction<String> weights;
        private long remaining;
        private int scenario;
        private long firstSeed;
        private int round;
        private long size = SIZES.get(0);

        /** The number of seeds of the current batch that are already taken. */
        private long taken;

        /**
         * Creates the batches.
         *
         * @param turns the scenarios, at least one
         * @param weights returns the factor for the number of seeds of a scenario
         * @param range the runs to return
         */
        Batches(List<Turn> turns, ToIntFunction<String> weights, RunRange range) {
            this.weights = weights;
            this.turns = turns;
            remaining = range.skipped();
            while (remaining > 0) {
                next();
            }
            remaining = range.runs();
        }

        boolean hasNext() {
            return remaining > 0;
        }

        Batch next() {
            int weight = weights.applyAsInt(turns.get(scenario).scenario());
            long first = firstSeed * weight + taken;
            long count = Math.min(size * weight - taken, remaining);
            Batch batch = new Batch(turns.get(scenario), new SeedRange(first, first + count - 1));
            remaining -= count;
            taken += count;
            if (taken == size * weight) {
                advance();
            }
            return batch;
        }

        /** Continues with the next scenario or, after the last one, with a larger round. */
        private void advance() {
            taken = 0;
            scenario++;
            if (scenario == turns.size()) {
                scenario = 0;
                firstSeed += size;
                round = Math.min(round + 1, SIZES.size() - 1);
                size = SIZES.get(round);
            }
        }
    }
}
