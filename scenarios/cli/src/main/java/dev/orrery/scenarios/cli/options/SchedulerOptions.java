package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.PctEstimates;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.RunArgument;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.sim.Progress;
import dev.orrery.sim.schedule.Schedule;
import dev.orrery.sim.schedule.Schedule.Pct;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the order of events, of all commands that run a scenario. */
public final class SchedulerOptions {

    /** The schedulers. */
    enum Scheduler {
        TIME,
        PCT,
        EXHAUSTIVE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--scheduler",
            paramLabel = "WHICH",
            description = {
                "The event order. Default: the scenario's scheduler, or else time (in order of virtual time).",
                "pct: delays events by up to --window, by random priority (probabilistic concurrency testing)."
            })
    private @Nullable Scheduler scheduler;

    @Option(
            names = "--depth",
            paramLabel = "D",
            description = "With pct: the bug depth, which is the number of events that must happen in a specific"
                    + " order. Default: " + Pct.DEPTH + ".")
    private @Nullable Integer depth;

    @Option(
            names = "--events",
            paramLabel = "K",
            description = "With pct: the estimated number of events in a run. By default, a first run in time order"
                    + " counts them.")
    private @Nullable Long events;

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description = "With pct: the maximum delay of an event, such as 50ms. Default: 100ms.")
    private @Nullable String window;

    /**
     * Returns the scenario with the scheduler of the command line.
     *
     * @param events runs the scenario in the order of time and counts its events; called only if the command line does not say
     *     how many there are
     * @throws UsageException if an option does not belong to the scheduler
     */
    public ScenarioArgument apply(ScenarioArgument argument, ToLongFunction<Subject> events) {
        Subject subject = argument.subject().scheduled(schedule(argument.subject(), events));
        return subject.equals(argument.subject())
                ? argument
                : argument.with(subject, words(subject.scenario().schedule()));
    }

    /** Returns a run with the scheduler of the command line. */
    public RunArgument apply(RunArgument run) {
        Schedule schedule = schedule(run.subject(), inTime -> PctEstimates.events(inTime, run.seed(), Progress.NONE));
        return run.with(run.subject().scheduled(schedule));
    }

    /**
     * Checks the options, without running the scenario.
     *
     * @throws UsageException if an option does not belong to the scheduler
     */
    public void check(Subject subject) {
        schedule(subject, inTime -> 1);
    }

    private Schedule schedule(Subject subject, ToLongFunction<Subject> counter) {
        if (isExhaustive()) {
            throw new UsageException("--scheduler exhaustive works only with orrery run, and on one system");
        }
        if (scheduler != Scheduler.PCT) {
            requireNone(ofPctAlone(), Scheduler.PCT);
            return scheduler == null ? subject.scenario().schedule() : Schedule.TIME;
        }
        try {
            int bugDepth = depth == null ? Pct.DEPTH : depth;
            long maxDelay = window == null ? Pct.WINDOW : Durations.parse(window);
            // A wrong number is reported before the events are counted, which may take long.
            Pct checked = Pct.of(bugDepth, events == null ? 1 : events, maxDelay);
            return events == null
                    ? Pct.of(bugDepth, Math.max(1, counter.applyAsLong(subject.scheduled(Schedule.TIME))), maxDelay)
                    : checked;
        } catch (IllegalArgumentException wrong) {
            throw new UsageException(wrong);
        }
    }

    /** Returns whether all orders are to be searched, which is not a schedule of one run. */
    public boolean isExhaustive() {
        return scheduler == Scheduler.EXHAUSTIVE;
    }

    /** Returns the maximum depth of an exhaustive search; null if it is unlimited. */
    @Nullable
    public Integer depthOfSearch() {
        requireNone(ofPctAlone(), Scheduler.PCT);
        return depth;
    }

    /** Returns the given options that belong to pct only; an exhaustive search has a depth too. */
    private List<String> ofPctAlone() {
        List<String> given = new ArrayList<>();
        if (depth != null && !isExhaustive()) {
            given.add("--depth");
        }
        if (events != null) {
            given.add("--events");
        }
        if (window != null) {
            given.add("--window");
        }
        return given;
    }

    /** Rejects options that were given without the scheduler to which they belong. */
    static void requireNone(List<String> given, Scheduler owner) {
        if (!given.isEmpty()) {
            throw new UsageException(
                    String.join(", ", given) + (given.size() == 1 ? " needs" : " need") + " --scheduler " + owner);
        }
    }

    /** Returns the options for a schedule, for the command that reproduces a run. */
    private static List<String> words(Schedule schedule) {
        List<String> words = new ArrayList<>(List.of("--scheduler", schedule.name()));
        if (schedule instanceof Pct pct) {
            words.addAll(List.of("--depth", Integer.toString(pct.depth())));
            words.addAll(List.of("--events", Long.toString(pct.events())));
            words.addAll(List.of("--window", Durations.format(pct.window())));
        }
        return words;
    }
}
