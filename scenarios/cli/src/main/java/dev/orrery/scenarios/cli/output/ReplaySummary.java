package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.replay.LineDifference;
import dev.orrery.scenarios.replay.Replay;
import dev.orrery.scenarios.rerun.RecordedRun;
import dev.orrery.scenarios.result.RunResult.Extent;
import dev.orrery.sim.time.Durations;
import java.util.ArrayList;
import java.util.List;

/** The result of repeating a recorded run, as text. */
public final class ReplaySummary {

    private ReplaySummary() {}

    /** Returns the verdict, the first difference if there is one, and the notes. */
    public static List<String> lines(RecordedRun run, Replay replay, StatusSymbols symbols) {
        List<String> lines = new ArrayList<>(lines(replay, symbols));
        if (replay instanceof Replay.Same) {
            lines.add(TextLayout.field("compared", String.join(", ", run.compared())));
            run.skipped().forEach(each -> lines.add(TextLayout.field("skipped", each)));
        }
        run.notes().forEach(note -> lines.add(TextLayout.field("note", note)));
        return lines;
    }

    private static List<String> lines(Replay replay, StatusSymbols symbols) {
        return switch (replay) {
            case Replay.Same same -> {
                Extent extent = same.result().extent();
                yield List.of(symbols.success("IDENTICAL") + "  " + Format.count(extent.events(), "event") + " until "
                        + Durations.brief(extent.virtualNanos()) + ", digest " + Codec.hexadecimal(extent.digest()));
            }
            case Replay.SamePath path ->
                List.of(symbols.success("IDENTICAL") + "  all " + Format.count(path.steps(), "step")
                        + " of the counterexample");
            case Replay.Truncated truncated ->
                List.of(symbols.uncertain("TRUNCATED") + "  the trace is incomplete; its "
                        + Format.count(truncated.events(), "event") + " are identical");
            case Replay.Different different -> {
                List<String> lines = new ArrayList<>();
                lines.add(symbols.failure("DIFFERENT") + "  " + different.where());
                lines.addAll(LineDifference.of("recorded", different.recorded(), "replayed", different.replayed()));
                yield lines;
            }
        };
    }
}
