package dev.orrery.reports.page;

import dev.orrery.reports.figure.OrderFigure;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.certificate.Explanation;
import java.util.List;

/** Section with all checks: first those that did not pass, with the operations and the place of the violation. */
final class ChecksSection {
    /** The maximum number of operations drawn for a check. */
    private static final int MAX_OPERATIONS = 24;

    private ChecksSection() {}

    static void write(PageFrame frame, SavedRun run) {
        List<CheckVerdict> checks = run.result().countedChecks();
        List<CheckVerdict> broken =
                checks.stream().filter(check -> check.verdict() != Verdict.PASS).toList();
        if (!broken.isEmpty()) {
            Markup page = frame.lead(
                    "violation",
                    run.result().outcome().verdict() == Verdict.FAIL ? "Violation" : "Inconclusive checks");
            table(page, broken, "Result", "Where");
            broken.forEach(check -> drawOperations(page, run, check));
            TimelineSection.detail(page, run.result());
        }
        List<CheckVerdict> passed =
                checks.stream().filter(CheckVerdict::isPassed).toList();
        int untested = checks.size() - broken.size() - passed.size();
        Markup page = frame.folded(
                "checks",
                Format.count(passed.size(), "check") + " passed"
                        + (untested == 0 ? "" : ", " + untested + " not exercised"));
        if (run.result().checks().isEmpty()) {
            frame.note("No checks ran.");
        } else if (!passed.isEmpty()) {
            table(page, passed, "Examined", "");
        }
        new HtmlTable<>(run.result().notExercised())
                .markup(
                        "Verdict",
                        (cell, check) -> cell.element(
                                "span", checks.contains(check) ? "not exercised" : "does not apply", "class", "badge"))
                .name("Check", CheckVerdict::name)
                .text("Reason", check -> String.valueOf(check.notExercised()))
                .writeIfAny(page);
    }

    /** Draws the operations that a failed check names, and the order that explains them as far as possible. */
    private static void drawOperations(Markup page, SavedRun run, CheckVerdict check) {
        Explanation explanation = check.explanation();
        if (explanation != null && isKnown(run, explanation)) {
            OrderExplanation.write(page, run.history(), check.name(), explanation);
        } else {
            operations(page, run, check);
        }
    }

    private static void table(Markup page, List<CheckVerdict> checks, String messageHeading, String whereHeading) {
        new HtmlTable<>(checks)
                .markup(
                        "Verdict",
                        (cell, check) -> Verdicts.badge(
                                cell, check.verdict(), check.verdict().word()))
                .name("Check", CheckVerdict::name)
                .text(messageHeading, CheckVerdict::brief)
                .text(whereHeading, ChecksSection::where)
                .write(page);
    }

    private static String where(CheckVerdict check) {
        String place = RunWording.place(check);
        // Results of earlier versions have an event instead of a step.
        return check.step() == null && check.event() != null
                ? place + (place.isEmpty() ? "" : ", ") + "event " + Format.count(check.event())
                : place;
    }

    /** Returns whether the history has all operations of the explanation; false if it is missing or from another run. */
    private static boolean isKnown(SavedRun run, Explanation explanation) {
        return explanation.operations().stream()
                        .allMatch(index -> index >= 0 && index < run.history().size())
                && explanation.operations().containsAll(explanation.prefix())
                && explanation.operations().contains(explanation.illegalOperation());
    }

    private static void operations(Markup page, SavedRun run, CheckVerdict check) {
        List<Integer> operations = check.operations().stream()
                .filter(index -> index >= 0 && index < run.history().size())
                .limit(MAX_OPERATIONS)
                .toList();
        if (!operations.isEmpty()) {
            page.open("h3")
                    .text("Operations involved: ")
                    .element("code", check.name())
                    .close();
            Section.figure(page, width -> OrderFigure.of(run.history(), operations, width), Section.WIDE);
            if (check.operations().size() > MAX_OPERATIONS) {
                Section.note(
                        page,
                        "Showing the first " + MAX_OPERATIONS + " of "
                                + Format.count(check.operations().size()) + ". result.json lists all of them.");
            }
        }
    }
}
