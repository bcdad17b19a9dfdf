package dev.orrery.reports.balance;

import static dev.orrery.reports.text.Format.percent;
import static dev.orrery.reports.text.Format.times;

import dev.orrery.reports.balance.BalanceAnalysis.WhatIf;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.page.PageFrame;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.version.Version;
import java.util.List;
import java.util.stream.Collectors;

/** The HTML report: conclusions first, then the evidence, and the inputs last. */
final class BalancePage {
    private static final int MAX_ROWS = 32;
    private static final int MAX_DETAIL_ROWS = 30;

    private final PageFrame page;
    private final BalanceReport report;
    private final BalanceAnalysis analysis;
    private final Findings findings;
    private final BalanceTables tables;
    private final BalancePlots plots;

    private final List<Plot> ofRing;

    BalancePage(BalanceReport report, BalanceAnalysis analysis, List<Plot> ofRing) {
        this.ofRing = ofRing;
        this.report = report;
        this.analysis = analysis;
        findings = new Findings(analysis);
        tables = new BalanceTables(analysis);
        plots = new BalancePlots(analysis);
        SimulationReport simulation = report.simulation();
        page = new PageFrame(
                "Load-balance report",
                simulation == null ? report.subject() : simulation.text().subject());
    }

    String html() {
        SimulationReport simulation = report.simulation();
        report.origin().warnings().forEach(page::warning);
        if (!report.verdicts().isEmpty()) {
            page.verdict(report.verdict(), report.thresholdsMet());
            report.verdicts().forEach(verdict -> page.check(verdict.verdict(), verdict.text()));
        }
        if (simulation != null) {
            simulation(simulation);
            if (report.hits != null) {
                hitRates(report.hits);
            }
        } else {
            page.headline(report.headline());
            page.markup()
                    .open("p")
                    .element("strong", "Recommendation: ")
                    .text(report.recommendation())
                    .close();
            if (report.hits != null) {
                hitRates(report.hits);
            } else if (report.observed != null) {
                observed(report.observed);
            }
        }
        if (report.placesKeys()) {
            summary();
            load();
            ring();
            hotKeys();
            if (analysis.input.hashesThroughout()) {
                changes();
            }
            failures();
            algorithms();
        }
        page.folded("inputs", "Inputs");
        report.notes().forEach(page::paragraph);
        report.assumptions().forEach(text -> page.paragraph("Assumed: " + text + "."));
        page.command("Reproduce", report.origin().command());
        page.note("Computed by Orrery " + Version.current()
                + " from these files. Outside a simulation, each request counts for the first node of its key.");
        return page.html();
    }

    private void hitRates(HitRateReport hits) {
        page.lead("hit-rate", report.simulation() == null ? "Hit rate" : "Hit rate over the whole log");
        page.chart(hits.plot());
        hits.sheets().forEach(sheet -> table(sheet, MAX_ROWS));
        page.note("The origin load is the number of misses, as a multiple of the present number.");
    }

    private void observed(ObservedLoad observed) {
        page.tile(
                "requests, max/mean",
                times(observed.load().maxOverMean()),
                observed.load().mostLoaded());
        page.tile("requests, min/mean", times(observed.load().minOverMean()), "1.00x is the fair share");
        page.lead("load", "Logged load");
        page.table(observed.sheet(Integer.MAX_VALUE).table(Integer.MAX_VALUE));
    }

    private void simulation(SimulationReport simulation) {
        List<String> conclusion = simulation.text().conclusion();
        page.headline(conclusion.getFirst());
        conclusion.stream()
                .skip(1)
                .forEach(sentence ->
                        page.markup().open("p").element("strong", sentence).close());
        simulation.text().keyNumbers().forEach((name, value) -> page.tile(name, value, "with your policy"));
        page.lead("what-if", "What if");
        page.table(simulation.tables().whatIf());
        simulation.plots().originLoad().ifPresent(page::chart);
        page.lead("simulation", "Each policy under each condition");
        if (simulation.hasPredictions()) {
            page.chart(simulation.plots().latency());
        }
        page.table(simulation.tables().all());
        page.section("assumptions", "Model and fit");
        simulation
                .text()
                .basis()
                .forEach((name, lines) -> page.markup()
                        .open("p")
                        .element("strong", name + ": ")
                        .text(String.join("; ", lines) + ".")
                        .close());
        page.note("Each row has three runs, with different seeds and plausible capacities. Max/mean is the busiest"
                + " server's responses, divided by its fair share by weight.");
    }

    private void summary() {
        if (report.simulation() != null || report.hits != null) {
            page.section("summary", "Balance");
            page.paragraph(findings.balance(!report.origin().uncertainties().isEmpty()));
        }

        findings.otherImbalances().forEach(page::paragraph);
        if (report.simulation() != null) {
            report.origin().caveats().stream()
                    .filter(Caveat::isSimulated)
                    .forEach(caveat -> page.note(caveat.text() + "."));
            return;
        }
        findings.method().ifPresent(method -> page.note("Computed with " + method + "."));
        analysis.loads.forEach((name, load) -> page.tile(
                name + ", max/mean",
                times(load.maxOverMean()),
                "standard deviation " + percent(load.standardDeviation())));
        analysis.changes.stream()
                .findFirst()
                .ifPresent(change -> page.tile(
                        analysis.movedItems() + " moved",
                        percent(change.replicas().fractionOfKeys()),
                        change.name()));
        analysis.failures.stream()
                .findFirst()
                .ifPresent(worst -> page.tile(
                        "peak load in a failure", times(analysis.peak(worst)), "if " + worst.name() + " fails"));
    }

    private void load() {
        page.lead("load", "How balanced is the load?");
        page.note("Load is the amount that a node receives, divided by its fair share by weight. At 1.00x, a node has"
                + " exactly its fair share. Max/mean is the highest load of any node.");
        page.chart(plots.load());
        table(tables.nodes(MAX_ROWS), MAX_ROWS);
        table(tables.balance(), MAX_ROWS);
    }

    private void ring() {
        if (!ofRing.isEmpty()) {
            page.section("ring", "Hash space");
            page.note(
                    "A key's hash is a position on the circle, clockwise from the top, and the key belongs to the node of that arc.");
            ofRing.forEach(page::chart);
        }
    }

    private void hotKeys() {
        if (analysis.isKeyless) {
            return;
        }
        page.section("hot-keys", "Hot keys");
        page.paragraph(String.join(" ", findings.hotKeys()));
        if (analysis.hasGroups()) {
            page.table(tables.hotGroups().table(10));
        } else if (analysis.keys.requests() > analysis.keys.size()) {
            page.table(tables.hotKeys().table(10));
        }
    }

    private void changes() {
        page.section("changes", "Node changes");
        page.note(
                "A moved key means a cache miss or data to copy. A placement that gives a node less than its fair share can"
                        + " move fewer keys than the minimum for an even load. A move is needless unless it goes from a node whose fair share shrinks to one whose share grows.");
        plots.moved().ifPresent(page::chart);
        if (!analysis.changes.isEmpty()) {
            table(tables.changes(), MAX_ROWS);
        }
        analysis.untriedChanges.forEach(reason -> page.note("Not tried: " + reason + "."));
        for (WhatIf change : analysis.changes) {
            details(
                    "Moves between nodes: " + change.name(),
                    analysis.current.hasReplicas()
                            ? tables.replicaMoves(List.of(change))
                            : tables.transfers("moves", "change", List.of(change)));
        }
        if (analysis.input.then() != null) {
            page.markup().element("h3", "Load after the change");
            table(tables.nodesAfter(analysis.changes.get(0), MAX_ROWS), MAX_ROWS);
        }
    }

    private void failures() {
        page.section("failures", "Failures");
        findings.failures().forEach(page::paragraph);
        if (!analysis.unprotected.isEmpty()) {
            page.table(tables.unprotected().table(MAX_ROWS));
        }
        plots.failure().ifPresent(page::chart);
        if (!analysis.failures.isEmpty()) {
            table(tables.failures(), MAX_ROWS);
            page.note("Loads are relative to the fair share before the failure. failover.csv lists every recipient.");
        }
    }

    private void algorithms() {
        Ranking ranking = analysis.ranking;
        if (ranking == null) {
            return;
        }
        page.section("algorithms", "Other algorithms");
        page.note(
                "Each algorithm placed the same keys on the same nodes, with its default settings. Luck can give a key load of up to "
                        + times(analysis.idealKeys.limitOfLuck())
                        + ", so all algorithms below that share the first rank. Among them, prefer few moves and a small table. The request load is mostly luck."
                        + " A disruptive algorithm moves many"
                        + " keys between nodes that did not change, and ranks last. HAProxy does so only if its"
                        + " servers have no fixed id."
                        + (analysis.current.size() > Assignment.SAMPLE
                                ? " Moved keys were measured on the first " + Format.count(Assignment.SAMPLE)
                                        + " distinct keys."
                                : ""));
        plots.algorithms().ifPresent(page::chart);
        table(tables.algorithms(), MAX_ROWS);
        if (!ranking.unsupported().isEmpty()) {
            page.note("These algorithms do not support your nodes, weights or replicas: "
                    + ranking.unsupported().stream().map(Object::toString).collect(Collectors.joining(", ")) + ".");
        }
    }

    private void details(String heading, Sheet<?> sheet) {
        if (sheet.size() > 0) {
            if (analysis.input.then() == null) {
                page.markup().open("details");
            } else {
                page.markup().open("details", "open", "open");
            }
            page.markup().element("summary", heading);
            table(sheet, MAX_DETAIL_ROWS);
            page.markup().close();
        }
    }

    private void table(Sheet<?> sheet, int maxRows) {
        page.table(sheet.table(maxRows));
        if (sheet.size() > maxRows) {
            page.note((sheet.name().equals("nodes-after") ? "balance.json" : sheet.name() + ".csv") + " has all "
                    + Format.count(sheet.size()) + " rows.");
        }
    }
}
