package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.exhibit.JobRuns;
import dev.orrery.sim.exhibit.Leadership;
import dev.orrery.sim.exhibit.Leadership.Takeover;
import dev.orrery.sim.exhibit.LockTerm;
import dev.orrery.sim.time.Durations;
import java.util.List;

/** The section with the leaders of a leader election, or with the runs of a scheduled job. */
final class LockSection {
    private static final long ALWAYS = Long.MAX_VALUE;
    private static final int MAX_ROWS = 200;

    private LockSection() {}

    static void write(PageFrame frame, RunResult result) {
        switch (result.lock()) {
            case Leadership leaders -> leaders(frame, leaders);
            case JobRuns job -> job(frame, job);
            case null -> {}
        }
    }

    private static void leaders(PageFrame frame, Leadership leaders) {
        Markup page = frame.section("leaders", "Leader election");
        frame.tile(
                "longest takeover",
                leaders.longestTakeover(0, ALWAYS).map(LockSection::time).orElse("–"),
                "from a leader's failure to the next leader");
        frame.tile(
                "two leaders",
                leaders.twoLeadersSince()
                        .map(since -> "from " + Durations.brief(since))
                        .orElse(Durations.brief(leaders.twoLeaders(0, ALWAYS))),
                leaders.twoLeadersSince().isPresent()
                        ? "until the run ended"
                        : "the longest overlap, including paused leaders");
        frame.tile(
                "unnecessary losses",
                Format.count(leaders.needlessLosses(0, ALWAYS).size()),
                "leases that a healthy leader lost");
        page.element("h3", "Terms");
        List<LockTerm> terms = leaders.terms();
        new HtmlTable<>(terms.subList(0, Math.min(MAX_ROWS, terms.size())))
                .name("Leader", LockTerm::client)
                .number("From", term -> Durations.brief(term.from()))
                .number("Until", term -> term.until() == ALWAYS ? "–" : Durations.brief(term.until()))
                .text("Outcome", term -> term.end().phrase())
                .number(
                        "Takeover",
                        term -> leaders.takeoverAfter(terms.indexOf(term))
                                .map(LockSection::time)
                                .orElse("–"))
                .tall(true)
                .write(page);
        noteOmitted(page, leaders.terms().size());
    }

    private static String time(Takeover takeover) {
        return (takeover.successor() == null ? "at least " : "") + Durations.brief(takeover.nanos());
    }

    private static void job(PageFrame frame, JobRuns job) {
        Markup page = frame.section("job", "Scheduled job");
        frame.tile("started runs", Format.count(job.runs()), "on all clients");
        frame.tile("completed runs", Format.count(job.completed()), Format.count(job.running()) + " still running");
        frame.tile("duplicate runs", Format.count(job.duplicates()), "after the first run in a period");
        frame.tile("missed periods", Format.count(job.missed()), "without a completed run");
        page.element("h3", "Periods");
        new HtmlTable<>(job.periods().stream().limit(MAX_ROWS).toList())
                .name("Due at", period -> Durations.format(period.dueAt()))
                .count("Started", period -> period.clients().size())
                .count("Completed", period -> period.completed())
                .text("Clients", period -> String.join(", ", period.clients()))
                .tall(true)
                .write(page);
        noteOmitted(page, job.periods().size());
    }

    private static void noteOmitted(Markup page, int rows) {
        if (rows > MAX_ROWS) {
            Section.note(
                    page,
                    "The table shows the first " + MAX_ROWS + " rows. result.json has all " + Format.count(rows) + ".");
        }
    }
}
