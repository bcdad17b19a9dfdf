package dev.orrery.reports.page;

import dev.orrery.reports.figure.OperationsFigure;
import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.result.CheckVerdict;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.history.Operation;
import java.util.List;

/** Section with all checks: first those that did not pass, with the operations and the place of the violation. */
final class ChecksSection {
    /** The maximum number of operations drawn for a check. */
    private static final int MAX_OPERATIONS = 24;

    /** The maximum number of passed checks that are listed without being asked for. */
    private static final int MAX_UNFOLDED = 3;

    private ChecksSection() {}

    static void write(Markup page, SavedRun run) {
        List<CheckVerdict> checks = run.result().checks();
        List<CheckVerdict> broken =
                checks.stream().filter(check -> check.verdict() != Verdict.PASS).toList();
        Section.open(page, "checks", "Checks");
        if (checks.isEmpty()) {
            Section.note(page, "No checks ran.");
        }
        if (!broken.isEmpty()) {
            table(page, broken, "Result", "Where");
            broken.forEach(check -> drawOperations(page, run, check));
        }
        List<CheckVerdict> untested = run.result().notExercised();
        int passed = checks.size() - broken.size() - untested.size();
        if (passed > 0) {
            // What users noticed is more interesting than a long list of properties that held.
            boolean isFolded = passed > MAX_UNFOLDED;
            if (isFolded) {
                page.open("details").element("summary", Format.count(passed, "check") + " passed");
            } else if (!broken.isEmpty()) {
                page.element("h3", "Passed");
            }
            table(page, checks.stream().filter(CheckVerdict::isPassed).toList(), "Examined", "");
            if (isFolded) {
                page.close();
            }
        }
        if (!untested.isEmpty()) {
            notExercised(page, untested);
        }
        page.close().line();
    }

    private static void notExercised(Markup page, List<CheckVerdict> checks) {
        page.element("h3", Format.count(checks.size(), "check") + " not exercised");
        new HtmlTable<>(checks)
                .markup("Verdict", (cell, check) -> cell.element("span", "not exercised", "class", "badge"))
                .name("Check", CheckVerdict::name)
                .text("Reason", check -> String.valueOf(check.notExercised()))
                .write(page);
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
                .markup("Verdict", (cell, check) -> Verdicts.badge(cell, check.verdict()))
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
        List<Operation> operations = check.operations().stream()
                .filter(index -> index >= 0 && index < run.history().size())
                .limit(MAX_OPERATIONS)
                .map(index -> run.history().get(index))
                .toList();
        if (!operations.isEmpty()) {
            page.open("h3")
                    .text("Operations involved: ")
                    .element("code", check.name())
                    .close();
            Section.figure(page, OperationsFigure.of(operations));
            if (check.operations().size() > MAX_OPERATIONS) {
                Section.note(
                        page,
                        "Showing the first " + MAX_OPERATIONS + " of "
                                + Format.count(check.operations().size()) + ". result.json lists all of them.");
            }
        }
    }
}
