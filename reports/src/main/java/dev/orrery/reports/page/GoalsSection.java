package dev.orrery.reports.page;

import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.RunResult.Goal;
import dev.orrery.scenarios.result.RunResult.Threshold;
import dev.orrery.scenarios.result.Verdict;
import java.util.Objects;

/** Section with the scenario's goals and thresholds. */
final class GoalsSection {
    private GoalsSection() {}

    static void write(PageFrame frame, SavedRun run) {
        RunResult result = run.result();
        if (result.goals().isEmpty() && result.thresholds().isEmpty()) {
            return;
        }
        Markup page = frame.section("goals", "Goals and thresholds");
        page.open("div", "class", "beside top").line();
        new HtmlTable<>(result.goals())
                .markup("", GoalsSection::markGoal)
                .name("Goal", Goal::name)
                .count("Times seen", Goal::seen)
                .writeIfAny(page);
        new HtmlTable<>(result.thresholds())
                .markup("", GoalsSection::markThreshold)
                .name("Threshold", Threshold::name)
                .text("Limit", Threshold::limit)
                .number(
                        "Measured",
                        each -> Objects.requireNonNullElse(
                                each.notExercised(), result.details().valueOf(each)))
                .writeIfAny(page);
        page.close();
    }

    private static void markGoal(Markup page, Goal goal) {
        Verdicts.badge(page, goal.seen() > 0 ? Verdict.PASS : Verdict.FAIL, goal.seen() > 0 ? "seen" : "never seen");
    }

    private static void markThreshold(Markup page, Threshold threshold) {
        if (threshold.notExercised() == null) {
            Verdicts.badge(page, threshold.verdict(), kept(threshold.verdict()));
        } else {
            page.element("span", "not exercised", "class", "badge");
        }
    }

    private static String kept(Verdict verdict) {
        return switch (verdict) {
            case PASS -> "met";
            case FAIL -> "missed";
            case INCONCLUSIVE -> "unknown";
        };
    }
}
