package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.SystemSpec;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.observe.ExitReasons;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.scenarios.run.play.ServiceCourse;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.node.ProcessExit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of this stage: what the author of a scenario should know beside the verdict.
 *
 * @param programNotice what the checks do not say about the programs; null if there is nothing to add
 */
public record Advice(List<FaultWarning> warnings, @Nullable String programNotice) {

    /** Returns the advice for a run. A hunt draws its faults, clients and options at random, so it gets no warnings about them. */
    public static Advice of(JudgedRun judged, boolean isHunt) {
        MeasuredRun measured = judged.measured();
        PlayedRun played = measured.played();
        List<FaultWarning> warnings = new ArrayList<>();

        if (!isHunt) {
            warnings.addAll(SettingWarnings.of(judged));
            earlyFailure(judged).ifPresent(warnings::add);
            if (played.course() instanceof ServiceCourse course) {
                warnings.addAll(ServiceWarnings.of(course, played));
            }
            if (measured.lock() instanceof JobRuns job && job.missed() > 0) {
                SettingWarnings.timedOutJob(measured.requests().ledger()).ifPresent(warnings::add);
            }
        }
        SystemSpec system = played.scenario().system();
        if (judged.outcome().verdict() == Verdict.PASS && (system.isNative() || system.hasServices())) {
            crashes(played).ifPresent(warnings::add);
        }
        return new Advice(warnings, programNotice(judged));
    }

    /** Returns this advice with the warning that needs further runs, and is therefore too slow for a sweep. */
    public Advice withBlockingSettings(MeasuredRun measured, Rerun rerun) {
        Optional<FaultWarning> blocking =
                BlockingSettings.of(measured.played(), measured.requests().ledger(), rerun);
        return new Advice(Stream.concat(blocking.stream(), warnings.stream()).toList(), programNotice);
    }

    /** Returns a warning if the run failed before any of its faults. */
    private static Optional<FaultWarning> earlyFailure(JudgedRun judged) {
        PlayedRun played = judged.measured().played();
        boolean isEarly = judged.hasViolation()
                && !judged.outcome().expected()
                && played.broken() == null
                && played.endedAt() < played.scenario().duration()
                && !played.scenario().faults().faults().isEmpty()
                && played.faults().executed().isEmpty();
        return isEarly
                ? Optional.of(FaultWarning.ofSetting(
                        "first fault",
                        "the run failed before its first fault: to see the faults too, run its seed with --keep-going"))
                : Optional.empty();
    }

    /** Returns a warning if a program crashed, although a fault explains it. */
    private static Optional<FaultWarning> crashes(PlayedRun played) {
        List<ProcessExit> exits = played.programs().exits();
        Optional<String> crashes = played.scenario().system().hasServices()
                ? exits.stream()
                        .filter(exit -> exit.status() != 0 && !exit.isByDesign())
                        .findFirst()
                        .map(exit -> exit.node() + " crashed after a fault: to fail on that, give it 'restart: no'")
                : new ExitReasons(exits).crashes().map(all -> "a program crashed after a fault: " + all);

        return crashes.map(text -> FaultWarning.ofSetting("crashes", text));
    }

    private static @Nullable String programNotice(JudgedRun judged) {
        PlayedRun played = judged.measured().played();
        return played.course() instanceof ServiceCourse course
                ? ServiceWarnings.unseenPaths(course, judged.failsWithoutFaults())
                : new ExitReasons(played.programs().exits()).between(0, played.endedAt());
    }
}
