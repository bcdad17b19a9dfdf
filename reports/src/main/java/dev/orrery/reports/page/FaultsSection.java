package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.ExecutedPlan.Step;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.RunResult;
import java.util.List;

/** Section with the faults as executed, as a table and as YAML for a scenario. */
final class FaultsSection {
    /** The maximum number of faults in the table; the YAML has all. */
    private static final int MAX_ROWS = 200;

    /** The number of rows above which the table gets a scroll bar. */
    private static final int LONG_TABLE = 25;

    private FaultsSection() {}

    static void write(PageFrame frame, SavedRun run) {
        RunResult result = run.result();
        Markup page = frame.folded("faults", "Faults");
        if (result.plan().steps().isEmpty()) {
            Section.note(page, "No fault was executed.");
        } else {
            new HtmlTable<>(result.plan().steps().stream().limit(MAX_ROWS).toList())
                    .name("", Step::id)
                    .name("Kind", Step::kind)
                    .number("From", fault -> Format.time(fault.at()))
                    .number("Until", FaultsSection::until)
                    .text("Description", Step::what)
                    .rowIds(Step::id)
                    .tall(result.plan().steps().size() > LONG_TABLE)
                    .write(page);
            if (result.plan().steps().size() > MAX_ROWS) {
                Section.note(
                        page,
                        "Showing the first " + MAX_ROWS + " of "
                                + Format.count(result.plan().steps().size()) + " faults.");
            }
        }
        list(
                page,
                "Without effect",
                result.plan().warnings(FaultWarning.Topic.STEP).stream()
                        .map(idle -> idle.key() + ", because " + idle.reason())
                        .toList());
        list(page, "Never triggered", result.plan().neverFired());
        list(
                page,
                "Not executed, to stay within the plan's limits",
                result.plan().heldBack());
        if (!result.plan().yaml().isBlank()) {
            page.open("details")
                    .element("summary", "Executed faults, as scenario YAML")
                    .line();
            Section.copyable(page, "plan", "the faults", result.plan().yaml().stripTrailing());
            page.close().line();
        }
    }

    private static void list(Markup page, String what, List<String> faults) {
        faults.forEach(fault -> Section.note(page, what + ": " + fault));
    }

    private static String until(Step fault) {
        Long until = fault.until();
        return until == null ? "never" : until == fault.at() ? "" : Format.time(until);
    }
}
