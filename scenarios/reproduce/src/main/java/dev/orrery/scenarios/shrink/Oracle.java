package dev.orrery.scenarios.shrink;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.StandingCheck;
import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.run.observe.RunOptions;
import dev.orrery.sim.Progress;
import dev.orrery.sim.fault.Heal;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The test function of delta debugging: runs a scenario to see whether it still has the same failure. Results are
 * cached.
 */
final class Oracle {
    /**
     * A candidate with this many times the events of the original run does not have the same failure, and is stopped.
     */
    private static final long MAX_GROWTH = 20;

    /** The number of events that are allowed in addition, for short original runs. */
    private static final long ADDITIONAL_EVENTS = 1_000_000;

    private static final int MAX_RENUMBERINGS = 3;

    private final Signature wanted;
    private final Scenario origin;

    private final Seed seed;

    private final long maxEvents;
    private final boolean needsSoundMajority;

    /** Whether a request must succeed. A cluster that never works, for example with a single server, does not show a failed recovery. */
    private final boolean needsSuccess;

    private final Optional<QuietTime> quiet;
    private final int maxRuns;

    /** Whether the original options have no warning. A new misconfiguration would look like the cause. */
    private final boolean isSensible;

    private final Progress progress;
    /** The known results, by the hash of the scenario. */
    private final Map<String, Boolean> results = new TreeMap<>();

    private int runs;
    private boolean endedEarly;

    /**
     * Creates an oracle.
     *
     * @param wanted the failure to preserve
     * @param seed the seed of scenarios without one
     * @param original the original run
     * @param maxRuns the maximum number of runs
     * @param progress receives the number of runs, and may cancel them
     */
    Oracle(Signature wanted, Subject subject, Seed seed, FinishedRun original, int maxRuns, Progress progress) {
        origin = subject.scenario();

        this.wanted = wanted;
        this.seed = seed;
        this.maxEvents = MAX_GROWTH * original.result().extent().events() + ADDITIONAL_EVENTS;
        this.needsSoundMajority = original.hasSoundMajority();
        this.needsSuccess = wanted.check().equals(StandingCheck.AVAILABILITY.text())
                && original.result().operations().ok() > 0;
        this.quiet = QuietTime.neededBy(original, origin, wanted.check());
        this.maxRuns = maxRuns;
        SystemSpec system = original.executedScenario().system();
        this.isSensible = system.hooks().doubt(system.options()) == null;
        this.progress = progress;
    }

    /** Returns the failure to preserve. */
    Signature wanted() {
        return wanted;
    }

    /** Returns whether a temporary fault may become permanent. Even a correct system might then fail a custom check with a deadline. */
    boolean allowsPermanentFaults() {
        return !QuietTime.isCustom(origin, wanted.check());
    }

    Scenario origin() {
        return origin;
    }

    /** Returns twice a duration in nanoseconds, but at most the original duration. */
    long doubled(long duration) {
        return Math.min(2 * duration, origin.duration());
    }

    /**
     * Returns whether the scenario is valid and has the same failure. After the last run, this is false for
     * scenarios without a known result.
     */
    boolean fails(Scenario candidate) {
        // Writing the remaining candidates of a scenario with many faults takes longer than an interrupt may.
        if (isCancelled()) {
            return false;
        }
        Subject subject = Subject.of(candidate, ScenarioWriter.write(candidate));
        Boolean known = results.get(subject.sha256());
        if (known != null) {
            return known;
        }
        if (!beginRun()) {
            return false;
        }
        FinishedRun run = runIfAccepted(subject, RunOptions.LEAN);
        boolean fails =
                run != null && isWanted(run) && isValid(subject) && !disturbsRecovery(candidate) && !isCancelled();
        results.put(subject.sha256(), fails);
        return fails;
    }

    /** Returns the first candidate that differs from a scenario and still fails, or else that scenario. */
    Scenario firstFailing(Scenario scenario, Stream<Scenario> candidates) {
        return candidates
                .filter(candidate -> !candidate.equals(scenario) && fails(candidate))
                .findFirst()
                .orElse(scenario);
    }

    /**
     * Returns a failing scenario with as few of some items as possible. Its pinned deliveries follow their messages.
     *
     * @param keeping creates the scenario with only the given items; null if there is none
     */
    <T> Scenario least(Scenario scenario, List<T> items, Function<List<T>, @Nullable Scenario> keeping) {
        SentMessages before = scenario.network().deliveries().isEmpty() ? null : messages(scenario);
        List<Scenario> failing = new ArrayList<>(List.of(scenario));
        DeltaDebugging.least(items, some -> {
            Scenario candidate = keeping.apply(some);
            if (candidate != null && before != null && !fails(candidate)) {
                candidate = renumbered(candidate, before);
            }
            return candidate != null && fails(candidate) && failing.add(candidate);
        });
        return failing.get(failing.size() - 1);
    }

    /** Renumbers the deliveries repeatedly, because each delivery that finds its message changes the later messages. */
    private Scenario renumbered(Scenario candidate, SentMessages before) {
        Scenario current = candidate;
        for (int round = 0;
                round
                                < Math.min(
                                        MAX_RENUMBERINGS,
                                        candidate.network().deliveries().size())
                        && beginRun();
                round++) {
            SentMessages now = messages(current);
            List<Delivery> pinned = candidate.network().deliveries().stream()
                    .map(each -> now.renumbered(each, before))
                    .distinct()
                    .toList();
            if (pinned.equals(current.network().deliveries())) {
                break;
            }
            current = candidate.withNetwork(candidate.network().withDeliveries(pinned));
        }
        return current;
    }

    /** Runs a scenario to record its messages. This does not count as a try. */
    SentMessages messages(Scenario scenario) {
        SentMessages messages = new SentMessages();
        runIfAccepted(Subject.of(scenario, ""), RunOptions.LEAN.observer(messages));
        return messages;
    }

    /** Tries each change on the result of the earlier changes, and keeps the changes with which the scenario still fails. */
    Scenario keepFailing(Scenario scenario, Function<Scenario, List<Scenario>> changes) {
        Scenario least = scenario;
        for (int change = 0; change < changes.apply(least).size(); change++) {
            least = firstFailing(least, Stream.of(changes.apply(least).get(change)));
        }
        return least;
    }

    /**
     * Runs a scenario that is known to fail. This does not count as a try.
     *
     * @throws CancellationException if the search is cancelled
     */
    FinishedRun run(Scenario scenario) {
        return run(Subject.of(scenario, ScenarioWriter.write(scenario)), RunOptions.LEAN);
    }

    /** Runs a scenario that need not be valid as a file; null if its system rejects it, and after the last run. */
    @Nullable
    FinishedRun tryOut(Scenario scenario) {
        return beginRun() ? runIfAccepted(Subject.of(scenario, ""), RunOptions.LEAN) : null;
    }

    /** Counts another run; returns false if there may be none. */
    private boolean beginRun() {
        progress.report(runs, maxRuns);
        if (runs >= maxRuns || progress.isCancelled()) {
            endedEarly = true;
            return false;
        }
        runs++;
        return true;
    }

    private FinishedRun run(Subject subject, RunOptions options) {
        if (!isCancelled()) {
            Progress ofRun = (now, end) -> progress.report(runs, maxRuns);
            FinishedRun run = Runs.run(
                    subject,
                    subject.scenario().seed().orElse(seed),
                    options.maxEvents(maxEvents).progress(ofRun.cancelledWhen(progress::isCancelled)));
            if (!isCancelled()) {
                return run;
            }
        }
        throw new CancellationException();
    }

    /** Returns whether the search is cancelled, and records that it has ended early. */
    private boolean isCancelled() {
        boolean isCancelled = progress.isCancelled();
        endedEarly |= isCancelled;
        return isCancelled;
    }

    /** Runs a candidate; returns null if the system rejects its servers or options, if it is cancelled, or if it crashes, which is another failure. */
    private @Nullable FinishedRun runIfAccepted(Subject subject, RunOptions options) {
        SystemSpec system = subject.scenario().system();
        if (system.providerForNodes().validate(system.nodes().size(), system.options()) != null
                || (isSensible && system.hooks().doubt(system.options()) != null)) {
            return null;
        }
        try {
            system.provider().cluster(system.servers(), system.options());
            return run(subject, options);
        } catch (RuntimeException | LinkageError rejected) {
            return null;
        }
    }

    /** Returns whether a run has the failure, and not only because too few servers are left that could do better. */
    private boolean isWanted(FinishedRun run) {
        return !run.result().outcome().interrupted()
                && (run.hasSoundMajority() || !needsSoundMajority)
                && (run.result().operations().ok() > 0 || !needsSuccess)
                && Signature.of(run.result()).filter(wanted::matches).isPresent()
                && quiet.stream().allMatch(needed -> needed.isKeptBy(run))
                && !FewerOperations.abandonsLock(run, Long.MAX_VALUE);
    }

    /** Returns whether a delivery that replaced a fault now hits a message after the heal or in the quiet time, so that even a fixed system may not recover. */
    private boolean disturbsRecovery(Scenario candidate) {
        Heal heal = candidate.faults().heal();
        List<Delivery> harmful = candidate.network().deliveries().stream()
                .filter(each -> each.isLost() || !RunSize.hasRandomDeliveries(origin))
                .filter(each -> !origin.network().deliveries().contains(each))
                .toList();
        long calmFrom = Math.min(
                heal == null ? Long.MAX_VALUE : heal.at(),
                quiet.map(needed -> candidate.duration() - needed.afterFaults()).orElse(Long.MAX_VALUE));
        return calmFrom < Long.MAX_VALUE
                && !harmful.isEmpty()
                && messages(candidate).since(calmFrom).anyMatch(harmful::contains);
    }

    private static boolean isValid(Subject subject) {
        Catalog catalog = Catalog.of(subject.scenario());
        return ScenarioReader.read("shrunk.yaml", subject.text(), Overrides.NONE, catalog)
                        .scenario()
                != null;
    }

    /** Returns the number of runs so far. */
    int runs() {
        return runs;
    }

    /** Returns whether a scenario was not tried because of the maximum number of runs, or a cancellation. */
    boolean endedEarly() {
        return endedEarly;
    }
}
