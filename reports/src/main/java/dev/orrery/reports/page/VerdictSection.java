package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.Markup;
import dev.orrery.reports.text.OperationFormat;
import dev.orrery.reports.wording.RunCaveats;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.document.Codec;
import dev.orrery.scenarios.folder.SavedRun;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.Outage;
import dev.orrery.scenarios.result.OverlapNotice;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.result.ZoneOutages;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.request.RequestCounts;
import dev.orrery.sim.time.Durations;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Head of the page: the verdict in plain words, the commands that reproduce the run, and six key figures. */
final class VerdictSection {
    /** A command whose options {@code shrink} and {@code explain} accept too: scenario, seed, values and scheduler. */
    private static final Pattern RUN_OF_A_SEED = Pattern.compile("orrery run( \\S+ --seed 0x\\p{XDigit}+"
            + "( --(set|scheduler|depth|events|window)[= ]('[^']*'|[^\\s']+))*)");

    /** The maximum number of outages that are listed; the timeline shows all. */
    private static final int MAX_OUTAGES = 3;

    private static final int MAX_WARNINGS = 10;

    private VerdictSection() {}

    /**
     * Writes the head of the page.
     *
     * @param hasViewer whether the page has a viewer to link to
     */
    static void write(Markup page, SavedRun run, boolean hasViewer) {
        RunResult result = run.result();
        page.open("header", "id", "verdict", "class", "verdict " + style(result));
        page.open("div", "class", "title").element("h1", result.source().scenario());
        if (result.outcome().expect().equals("pass") || result.outcome().verdict() == Verdict.INCONCLUSIVE) {
            Verdicts.badge(page, result.outcome().verdict());
        } else if (result.outcome().expected()) {
            page.element("span", "✗ expected failure", "class", "badge fail");
        } else {
            page.element(
                    "span",
                    result.outcome().verdict() == Verdict.PASS ? "✗ expected failure missing" : "✗ unexpected failure",
                    "class",
                    "badge fail");
        }
        page.close();
        page.element("p", Verdicts.headline(result), "class", "headline");
        result.checks().stream()
                .filter(check -> check.verdict() == result.outcome().verdict() && check.verdict() != Verdict.PASS)
                .forEach(check -> because(page, check.brief()));
        thresholds(page, result);
        faultWarnings(page, result.plan().caveats());
        unsuccessful(page, run);
        outages(page, result, hasViewer);
        RunCaveats.ofStaleReads(result).ifPresent(caveat -> because(page, "Warning: " + caveat + "."));
        RunCaveats.ofFinalOutage(result, Long.MAX_VALUE).ifPresent(caveat -> because(page, "Warning: " + caveat + "."));
        result.atOnce().stream()
                .map(OverlapNotice::new)
                .forEach(each -> because(page, "With " + each.label() + ", " + each.description() + "."));
        if (!result.capacity().remark().isEmpty()) {
            because(page, "Load: " + result.capacity().remark() + ".");
        }
        result.capacity().latencyRemarks().forEach(remark -> because(page, "Latency: " + remark + "."));
        if (result.outcome().interrupted()) {
            because(
                    page,
                    "The run was interrupted after "
                            + Format.duration(result.extent().virtualNanos())
                            + " of virtual time. This report shows the events up to that point.");
        }
        if (!result.source().overrides().isEmpty()) {
            because(page, "With " + String.join(", ", result.source().overrides()));
        }
        if (!result.source().description().isBlank()) {
            page.element("p", result.source().description().strip(), "class", "note");
        }
        if (!run.notices().isEmpty()) {
            page.open("p", "class", "note");
            page.element("a", Format.count(run.notices().size(), "notice"), "href", "#notices");
            page.text(" about this report.").close();
        }
        if (hasViewer) {
            boolean broken = result.outcome().verdict() == Verdict.FAIL;
            page.open("p").open("a", "href", "#viewer", "class", "go");
            page.text(broken ? "Go to the violation" : "Step through the run")
                    .close()
                    .close();
        }
        page.line().open("div", "class", "reproduce");
        command(page, "Reproduce", "reproduce", run.reproduce());
        Matcher seeded = RUN_OF_A_SEED.matcher(run.reproduce());
        if (result.outcome().verdict() == Verdict.FAIL && seeded.matches()) {
            command(page, "Shrink", "shrink", "orrery shrink" + seeded.group(1));
            command(page, "Explain", "explain", "orrery explain" + seeded.group(1));
        }
        page.close();
        tiles(page, result);
        page.close().line();
    }

    /** Writes the value and the limit of each threshold that was not met, or that has a caveat. */
    private static void thresholds(Markup page, RunResult result) {
        for (RunResult.Threshold threshold : result.thresholds()) {
            if (threshold.verdict() != Verdict.PASS) {
                page.open("p", "class", "because")
                        .element("strong", threshold.name())
                        .text(": " + RunWording.measured(threshold))
                        .close();
            } else {
                RunCaveats.ofThreshold(result, threshold)
                        .ifPresent(caveat -> because(
                                page,
                                threshold.name() + ": " + RunWording.measured(threshold) + ", but " + caveat + "."));
            }
        }
        if (result.notices().contains(RunResult.THRESHOLDS_SKIPPED)) {
            because(page, "The thresholds were " + RunWording.skippedThresholds(result) + ".");
        }
    }

    private static void faultWarnings(Markup page, List<FaultWarning> warnings) {
        warnings.stream()
                .limit(MAX_WARNINGS)
                .forEach(warning -> page.open("p", "class", "because")
                        .element("span", "warning", "class", "badge")
                        .text(" " + warning.text())
                        .close());
        if (warnings.size() > MAX_WARNINGS) {
            because(page, "result.json lists all " + Format.count(warnings.size(), "warning") + ".");
        }
    }

    /** Names the operations without success if there are few in all: what they did not do may be what the run is about. */
    private static void unsuccessful(Markup page, SavedRun run) {
        if (run.history().size() > LoadSection.MAX_LISTED) {
            return;
        }
        for (Operation operation : run.history().operations()) {
            if (operation.outcome() != Operation.Outcome.OK) {
                String reason = operation.error() == null ? "" : ": " + operation.error();
                because(page, OperationFormat.brief(operation) + reason + ".");
            }
        }
    }

    /** Writes the longest outages, each with a link to its beginning in the viewer. */
    private static void outages(Markup page, RunResult result, boolean hasViewer) {
        List<Outage> outages = ZoneOutages.andOverall(result);
        outages.stream()
                .sorted(Comparator.comparingLong(Outage::length).reversed())
                .limit(MAX_OUTAGES)
                .forEach(outage -> {
                    page.open("p", "class", "because").text("Unavailable for ");
                    String length = Durations.brief(outage.length());
                    if (hasViewer) {
                        page.element("a", length, "href", "#t=" + outage.from());
                    } else {
                        page.text(length);
                    }
                    page.text(RunWording.circumstances(result, outage) + ".")
                            .text(outage.reason().isEmpty() ? "" : " Cause: " + outage.reason() + ".")
                            .close();
                });

        if (outages.size() > MAX_OUTAGES) {
            because(page, "There were " + Format.count(outages.size(), "outage") + ".");
        }
    }

    /** Writes a sentence that explains or qualifies the verdict. */
    private static void because(Markup page, String sentence) {
        page.element("p", sentence, "class", "because");
    }

    private static void command(Markup page, String label, String id, String command) {
        page.element("span", label, "class", "label");
        Section.copyable(page, id, "the command: " + label, command);
    }

    private static String style(RunResult result) {
        if (result.outcome().expected() && result.outcome().verdict() == Verdict.PASS) {
            return "good";
        }
        return result.outcome().verdict() == Verdict.INCONCLUSIVE ? "" : "bad";
    }

    private static void tiles(Markup page, RunResult result) {
        RequestFigures requests = result.requests();
        page.open("dl", "class", "tiles");
        tile(page, "virtual time", Format.duration(result.extent().virtualNanos()), wall(result));
        tile(
                page,
                "steps",
                Format.count(result.extent().events()),
                result.system().name() + ", " + nodes(result));
        if (result.hasLoad()) {
            tile(
                    page,
                    requests.isComplete() ? "requests due" : "requests sent",
                    Format.count(requests.counts().due()),
                    (requests.from() > 0 ? "after the warm-up: " : "") + RequestFigures.describe(requests.counts()));
        }
        requests.latency(LatencyFigures.ALL).ifPresent(all -> latencyTile(page, result, all));
        tile(
                page,
                "faults",
                Format.count(result.plan().effective().size()),
                result.plan().steps().isEmpty() ? "none" : "with an effect");
        page.open("div")
                .element("dt", "seed")
                .element("dd", result.source().seed().brief());
        page.open("dd", "class", "more")
                .text("digest ")
                .element("code", Codec.hexadecimal(result.extent().digest()))
                .close()
                .close();
        page.close().line();
    }

    private static void latencyTile(Markup page, RunResult result, LatencyFigures all) {
        if (result.latency().isEmpty()) {
            tile(page, "median latency", "–", "no request succeeded");
            return;
        }
        RequestCounts counts = result.requests().counts();
        String caveat =
                2 * (counts.ok() + counts.late()) < counts.decided() ? ", but most requests did not succeed" : "";
        tile(
                page,
                "median latency",
                Format.duration(all.p50()),
                "p99 " + Format.duration(all.p99())
                        + (result.requests().isComplete() ? caveat : ", of successful requests"));
    }

    private static String nodes(RunResult result) {
        int nodes = result.system().nodes().size();
        return result.reports().roles().stream()
                        .anyMatch(change -> change.role().equals("resource"))
                ? Format.count(nodes - 1, "server") + " and the resource"
                : Format.count(nodes, "node");
    }

    private static String wall(RunResult result) {
        return result.extent().wallNanos() == 0
                ? ""
                : "simulated in " + Format.duration(result.extent().wallNanos());
    }

    /** Writes a key figure. */
    static void tile(Markup page, String name, String value, String more) {
        page.open("div")
                .element("dt", name)
                .element("dd", value)
                .element("dd", more, "class", "more")
                .close()
                .line();
    }
}
