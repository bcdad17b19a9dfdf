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

    static void write(Markup page, RunResult result) {
        if (result.lock() instanceof Leadership leaders) {
            leaders(page, leaders);
        } else if (result.lock() instanceof JobRuns job) {
            job(page, job);
        }
    }

    private static void leaders(Markup page, Leadership leaders) {
        Section.open(page, "leaders", "Leader election");
        page.open("dl", "class", "tiles");
        VerdictSection.tile(
                page,
                "longest takeover",
                leaders.longestTakeover(0, ALWAYS).map(LockSection::time).orElse("–"),
                "from a leader's failure to the next leader");
        VerdictSection.tile(
                page,
                "two leaders",
                leaders.twoLeadersSince()
                        .map(since -> "from " + Durations.brief(since))
                        .orElse(Durations.brief(leaders.twoLeaders(0, ALWAYS))),
                leaders.twoLeadersSince().isPresent()
                        ? "until the run ended"
                        : "the longest overlap, including paused leaders");
        VerdictSection.tile(
                page,
                "unnecessary losses",
                Format.count(leaders.needlessLosses(0, ALWAYS).size()),
                "leases that a healthy leader lost");
        page.close().line();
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
        close(page, leaders.terms().size());
    }

    private static String time(Takeover takeover) {
        return (takeover.successor() == null ? "at least " : "") + Durations.brief(takeover.nanos());
    }

    private static void job(Markup page, JobRuns job) {
        Section.open(page, "job", "Scheduled job");
        page.open("dl", "class", "tiles");
        VerdictSection.tile(page, "started runs", Format.count(job.runs()), "on all clients");
        VerdictSection.tile(
                page, "completed runs", Format.count(job.completed()), Format.count(job.running()) + " still running");
        VerdictSection.tile(page, "duplicate runs", Format.count(job.duplicates()), "after the first run in a period");
        VerdictSection.tile(page, "missed periods", Format.count(job.missed()), "without a completed run");
        page.close().line();
        page.element("h3", "Periods");
        new HtmlTable<>(job.periods().stream().limit(MAX_ROWS).toList())
                .name("Due at", period -> Durations.format(period.dueAt()))
                .count("Started", period -> period.clients().size())
                .count("Completed", period -> period.completed())
                .text("Clients", period -> String.join(", ", period.clients()))
                .tall(true)
                .write(page);
        close(page, job.periods().size());
    }

    private static void close(Markup page, int rows) {
        if (rows > MAX_ROWS) {
            Section.note(
                    page,
                    "The table shows the first " + MAX_ROWS + " rows. result.json has all " + Format.count(rows) + ".");
        }
        page.close().line();
    }
}
