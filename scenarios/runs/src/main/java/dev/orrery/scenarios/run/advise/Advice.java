package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.judge.Rerun;
import dev.orrery.scenarios.run.measure.MeasuredRun;
import dev.orrery.scenarios.run.observe.ExitReasons;
import dev.orrery.scenarios.run.play.PlayedRun;
import dev.orrery.sim.exhibit.JobRuns;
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

            if (measured.lock() instanceof JobRuns job && job.missed() > 0) {
                SettingWarnings.timedOutJob(measured.requests().ledger()).ifPresent(warnings::add);
            }
        }
        if (played.course() instanceof Adviser adviser) {
            warnings.addAll(adviser.warnings(judged));
            return new Advice(warnings, adviser.programNotice(judged));
        }
        ExitReasons exits = new ExitReasons(played.programs().exits());
        if (judged.outcome().verdict() == Verdict.PASS
                && played.scenario().system().isNative()) {
            exits.crashes()
                    .ifPresent(all ->
                            warnings.add(FaultWarning.ofSetting("crashes", "a program crashed after a fault: " + all)));
        }
        return new Advice(warnings, exits.between(0, played.endedAt()));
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
}
