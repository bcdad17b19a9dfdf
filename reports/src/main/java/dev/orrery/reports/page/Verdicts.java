package dev.orrery.reports.page;

import dev.orrery.reports.text.Markup;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;

/** Verdicts as words and symbols. */
public final class Verdicts {
    private Verdicts() {}

    /** Returns a symbol, so that colour is not the only sign. */
    public static String mark(Verdict verdict) {
        return switch (verdict) {
            case PASS -> "✓";
            case FAIL -> "✗";
            case INCONCLUSIVE -> "?";
        };
    }

    /** Writes the verdict as a badge. */
    public static void badge(Markup page, Verdict verdict, String words) {
        page.open("span", "class", "badge " + verdict.word());
        page.element("span", mark(verdict), "aria-hidden", "true")
                .text(" " + words)
                .close();
    }

    /** Returns the result of the run in one sentence. */
    static String headline(RunResult result) {
        if (!result.outcome().expected()) {
            return result.outcome().reason() + ".";
        }
        if (!result.outcome().expect().equals("pass")) {
            return result.outcome().expect() + " failed, as the scenario expects.";
        }
        return "Passed " + RunWording.passed(result) + ".";
    }
}
