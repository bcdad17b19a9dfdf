package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.replay.LineDifference;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;

/** The result of repeating a recorded run, as text. */
public final class ReplaySummary {

    /** The comparison of a repeated run with the recorded one. */
    public enum Outcome {
        /** All recorded events are the same. */
        IDENTICAL(Verdict.PASS),
        /** All events are the same, but the recording has no end. */
        TRUNCATED(Verdict.INCONCLUSIVE),
        /** Some events are different. */
        DIFFERENT(Verdict.FAIL);

        private final Verdict verdict;

        Outcome(Verdict verdict) {
            this.verdict = verdict;
        }

        /** Returns the verdict for build servers. */
        public Verdict verdict() {
            return verdict;
        }
    }

    private ReplaySummary() {}

    /** Returns the outcome in a word. */
    public static Outcome outcome(Replay replay) {
        return replay instanceof Replay.Different
                ? Outcome.DIFFERENT
                : replay instanceof Replay.Truncated ? Outcome.TRUNCATED : Outcome.IDENTICAL;
    }

    /**
     * Returns the verdict, the first difference if there is one, and the notes.
     *
     * @param compared what was found to be identical
     * @param skipped what was not compared, each with the reason
     * @param notes possible reasons for a difference
     */
    public static List<String> lines(
            Replay replay, List<String> compared, List<String> skipped, List<String> notes, StatusSymbols symbols) {
        List<String> lines = new ArrayList<>(lines(replay, symbols));
        if (replay instanceof Replay.Same) {
            lines.add(TextLayout.field("compared", String.join(", ", compared)));
            skipped.forEach(each -> lines.add(TextLayout.field("skipped", each)));
        }
        notes.forEach(note -> lines.add(TextLayout.field("note", note)));
        return lines;
    }

    private static List<String> lines(Replay replay, StatusSymbols symbols) {
        if (replay instanceof Replay.Same same) {
            Extent extent = same.result().extent();
            return List.of(symbols.success("IDENTICAL") + "  " + Format.count(extent.events(), "event") + " until "
                    + Durations.brief(extent.virtualNanos()) + ", digest " + Codec.hexadecimal(extent.digest()));
        }
        if (replay instanceof Replay.SamePath path) {
            return List.of(symbols.success("IDENTICAL") + "  all " + Format.count(path.steps(), "step")
                    + " of the counterexample");
        }
        if (replay instanceof Replay.Truncated truncated) {
            return List.of(symbols.uncertain("TRUNCATED") + "  the trace is incomplete; its "
                    + Format.count(truncated.events(), "event") + " are identical");
        }
        if (replay instanceof Replay.Different different) {
            List<String> lines = new ArrayList<>();
            lines.add(symbols.failure("DIFFERENT") + "  " + different.where());
            lines.addAll(LineDifference.of("recorded", different.recorded(), "replayed", different.replayed()));
            return lines;
        }
        throw new IllegalStateException("unknown outcome " + replay);
    }
}
