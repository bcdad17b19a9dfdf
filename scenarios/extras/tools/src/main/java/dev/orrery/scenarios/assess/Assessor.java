package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.assess.Mitigation.Effect;
import dev.orrery.scenarios.assess.Mitigation.Metric;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.scenarios.seeds.SeedRange;
import dev.orrery.sim.Progress;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The runs of an assessment: first every failure mode, and then every remedy that may help. */
public final class Assessor {
    private final SeedRange seeds;
    private final int jobs;
    private final Batches batches;
    private boolean isInterrupted;

    /** A display for the progress of each batch of runs. */
    @FunctionalInterface
    public interface Batches {
        /**
         * Executes a batch with a progress.
         *
         * @param what the noun for its runs, such as {@code runs with acks=all}
         */
        void execute(String what, Consumer<Progress> runs);
    }

    /** Creates an assessor that runs each failure mode with each seed, on a number of threads. */
    public Assessor(SeedRange seeds, int jobs, Batches batches) {
        this.seeds = seeds;
        this.jobs = jobs;
        this.batches = batches;
    }

    /**
     * Runs the failure modes, and tries the remedies. If a progress is cancelled, returns the results so far.
     *
     * @param modes the baseline first
     */
    public Assessment assess(Product product, Timing timing, List<FailureMode> modes, List<Remedy> remedies) {
        List<Finding> findings = run(modes, "runs");
        Finding baseline = findings.get(0);
        List<Finding> tested = findings.stream()
                .filter(finding -> !finding.samples().isEmpty())
                .toList();
        List<Mitigation> mitigations = new ArrayList<>();
        Map<String, String> rejected = new LinkedHashMap<>();
        for (Remedy remedy : remedies) {
            if (isInterrupted || apply(remedy, baseline.mode()).isEmpty()) {
                continue;
            }
            Optional<String> objection = remedy.objection(subject(baseline.mode()), baseline.mean(Sample::latency));
            if (objection.isPresent()) {
                rejected.put(remedy.words(), objection.get());
            } else {
                attempt(remedy, tested).ifPresent(mitigation -> {
                    if (mitigation.disrupts(baseline)) {
                        rejected.put(remedy.words(), "requests fail even without a fault");
                    } else {
                        mitigations.add(mitigation);
                    }
                });
            }
        }
        return new Assessment(
                product, timing, baseline, findings.subList(1, findings.size()), mitigations, rejected, isInterrupted);
    }

    /** Tries a remedy where clients are affected. If it helps there, tries it in the remaining failure modes to find its costs. */
    private Optional<Mitigation> attempt(Remedy remedy, List<Finding> tested) {
        Finding baseline = tested.get(0);
        Map<String, Finding> changed = new LinkedHashMap<>();
        List<Effect> effects = List.of();
        for (boolean affected : List.of(true, false)) {
            List<FailureMode> modes = tested.stream()
                    .filter(finding -> finding.hasImpact(baseline) == affected)
                    .flatMap(finding -> apply(remedy, finding.mode()).stream())
                    .toList();
            run(modes, "runs with " + remedy.words())
                    .forEach(finding -> changed.put(finding.mode().name(), finding));
            effects = isInterrupted ? List.of() : effects(tested, changed);
            if (effects.stream().noneMatch(Effect::isGain)) {
                return Optional.empty();
            }
        }
        return Optional.of(new Mitigation(remedy, effects));
    }

    private static List<Effect> effects(List<Finding> tested, Map<String, Finding> changed) {
        Finding baseline = tested.get(0);
        List<Effect> effects = new ArrayList<>();
        for (Finding without : tested) {
            Finding with = changed.get(without.mode().name());
            boolean isAlwaysSlower = effects.stream()
                    .anyMatch(effect -> effect.without().equals(baseline) && effect.metric() == Metric.LATENCY);
            if (with != null) {
                effects.addAll(Mitigation.between(without, with, without.hasImpact(baseline), !isAlwaysSlower));
            }
        }
        return effects;
    }

    /** Returns a failure mode with a remedy; empty if the remedy is invalid for the cluster or changes nothing. */
    private static Optional<FailureMode> apply(Remedy remedy, FailureMode mode) {
        return Situation.changed(subject(mode), remedy.values())
                .filter(changed -> !changed.scenario().equals(subject(mode).scenario()))
                .map(changed -> new FailureMode(mode.name(), changed, mode.faultEnd(), mode.evidence(), ""));
    }

    private static Subject subject(FailureMode mode) {
        return Objects.requireNonNull(mode.subject());
    }

    /** Runs all failure modes with one seed before the next seed, so that an interrupted assessment covers as many as possible. */
    private List<Finding> run(List<FailureMode> modes, String what) {
        List<FailureMode> runnable =
                modes.stream().filter(mode -> mode.subject() != null).toList();
        Map<String, Map<Long, Sample>> samples = new LinkedHashMap<>();
        modes.forEach(mode -> samples.put(mode.name(), new TreeMap<>()));
        long count = seeds.count() > Long.MAX_VALUE / (runnable.size() + 1)
                ? Long.MAX_VALUE
                : seeds.count() * runnable.size();
        ParallelRuns.Run one = (number, untilUnwanted) -> {
            FailureMode mode = runnable.get((int) (number % runnable.size()));
            Sample.run(mode, new Seed(seeds.first() + number / runnable.size()), untilUnwanted)
                    .ifPresent(sample -> {
                        synchronized (samples) {
                            Objects.requireNonNull(samples.get(mode.name())).put(number, sample);
                        }
                    });
        };
        if (count > 0) {
            batches.execute(what, progress -> {
                new ParallelRuns(0, count, one, progress).execute(jobs, Long.MAX_VALUE, () -> {});
                isInterrupted |= progress.isCancelled();
            });
        }
        synchronized (samples) {
            return modes.stream()
                    .map(mode -> new Finding(
                            mode,
                            List.copyOf(Objects.requireNonNull(samples.get(mode.name()))
                                    .values())))
                    .toList();
        }
    }
}
