package dev.orrery.reports.sharing;

import dev.orrery.scenarios.Secrets;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.Insight;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.FailureProbability;
import dev.orrery.scenarios.result.ResultDocument;
import dev.orrery.scenarios.result.ResultJson;
import dev.orrery.scenarios.run.NodeLog;
import dev.orrery.scenarios.run.observe.ProgramOutput;
import dev.orrery.sim.history.CompareAndSet;
import org.jspecify.annotations.Nullable;

/** The copy of a run from which reports and charts are made. It also hides replayed keys, and the values that earlier releases stored. */
public final class RedactedRun {
    private final Redaction redaction;

    private RedactedRun(Redaction redaction) {
        this.redaction = redaction;
    }

    /** Returns a run without the private values of its scenario. Its commands stay unchanged, so that they work. */
    public static SavedRun of(SavedRun run, Redaction redaction) {
        if (!redaction.isActive()) {
            return run;
        }
        RedactedRun filter = new RedactedRun(redaction);
        String result = ResultJson.DOCUMENT.text(new ResultDocument(run.result(), ""));
        Insight insight = run.insight();
        return new SavedRun(
                ResultJson.DOCUMENT
                        .read(redaction.inJson(result, filter::resultField))
                        .result(),
                run.reproduce(),
                run.history().shownAs(operation -> operation.withValues(filter::value)),
                redaction.scenario(),
                new Insight(
                        insight.shrunk(),
                        filter.likelihood(insight.likelihood()),
                        insight.log().stream().map(filter::line).toList(),
                        insight.arguments()),
                run.notices().stream().map(redaction::inSentence).toList());
    }

    private String resultField(String field, String text) {
        return switch (field) {
            case "state", "states", "sentence", "object", "why" -> redaction.inText(text);
            case "message" -> redaction.inMessage(text);
            case "words", "notExercised", "notices", "reason", "description" -> redaction.inSentence(text);
            case "config" -> Secrets.withoutPasswords(text);
            // The page replaces a private override by its hash.
            case "overrides" -> Overrides.shown(text).equals(text) ? redaction.inSentence(text) : text;
            case "scenario" -> text;
            default -> redaction.withoutKeys(text);
        };
    }

    private @Nullable FailureProbability likelihood(@Nullable FailureProbability raw) {
        FailureProbability.Turn turn = raw == null ? null : raw.turn();
        if (raw == null || turn == null) {
            return raw;
        }
        return new FailureProbability(
                raw.tries(),
                raw.horizon(),
                raw.points(),
                new FailureProbability.Turn(turn.after(), turn.failingBefore(), redaction.inSentence(turn.words())));
    }

    private NodeLog.Line line(NodeLog.Line line) {
        String text = line.text();
        String shown = switch (line.source()) {
            case ProgramOutput.FAULT -> text;
            case ProgramOutput.ORRERY -> redaction.inSentence(text);
            case ProgramOutput.FAILED -> redaction.inMessage(text);
            default -> text.startsWith(ProgramOutput.REMARK) ? redaction.inSentence(text) : redaction.inText(text);
        };
        return new NodeLog.Line(line.at(), line.source(), shown);
    }

    /** Returns a value unchanged, or as a filtered string if it contains something private. */
    private @Nullable Object value(@Nullable Object raw) {
        if (raw instanceof CompareAndSet change) {
            return new CompareAndSet(value(change.from()), value(change.to()));
        }
        String shown = redaction.inText(String.valueOf(raw));
        return shown.equals(String.valueOf(raw)) ? raw : shown;
    }
}
