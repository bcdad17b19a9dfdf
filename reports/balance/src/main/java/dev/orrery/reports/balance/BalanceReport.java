package dev.orrery.reports.balance;

import dev.orrery.reports.chart.PlotFiles;
import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.figure.Figure;
import dev.orrery.reports.nodes.Caveat;
import dev.orrery.reports.plot.Plot;
import dev.orrery.reports.plot.Table;
import dev.orrery.reports.text.Format;
import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.output.RunFolder;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.version.Version;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A load-balance report in all its forms: tables and sentences for the terminal, JSON, and files. */
public final class BalanceReport {
    private static final String JSON = "balance.json";

    /**
     * The source of a report.
     *
     * @param command the command that writes the report again
     * @param notes what was detected in the input files
     * @param warnings what was skipped or assumed
     * @param doubts the warnings that say that the real servers got other requests
     * @param caveats the unmodelled settings and failed nodes with which a threshold can fail, but cannot pass
     */
    public record Origin(
            String command, List<String> notes, List<String> warnings, List<Caveat> doubts, List<Caveat> caveats) {
        /** Returns all reasons why no threshold can pass. */
        public List<Caveat> uncertainties() {
            return Stream.concat(doubts.stream(), caveats.stream()).toList();
        }

        /** Returns this source with more warnings. */
        public Origin warning(List<String> more) {
            return new Origin(
                    command,
                    notes,
                    Stream.concat(warnings.stream(), more.stream()).toList(),
                    doubts,
                    caveats);
        }

        /** Returns this source without the reasons that a simulation models, and with the simulation's own doubt. */
        Origin of(SimulationReport simulation) {
            Predicate<Caveat> applies = caveat -> !caveat.isSimulated();
            Stream<Caveat> own = simulation.doubt().map(text -> new Caveat(text, false)).stream();
            return new Origin(
                    command,
                    notes,
                    warnings,
                    Stream.concat(doubts.stream().filter(applies), own).toList(),
                    caveats.stream().filter(applies).toList());
        }
    }

    private final BalanceAnalysis analysis;
    private final Origin origin;
    private final BalanceTables tables;
    private final Findings findings;
    private final List<LoadLimit.Result> verdicts = new ArrayList<>();
    private final Goals goals;
    private final String recommendation;
    private final @Nullable SimulationReport simulation;
    final @Nullable ObservedLoad observed;
    final @Nullable HitRateReport hits;

    /**
     * Checks the thresholds and works out a recommendation.
     *
     * @throws IllegalArgumentException if the input does not provide the metric of a threshold
     */
    public BalanceReport(
            BalanceAnalysis analysis,
            List<LoadLimit> thresholds,
            Origin origin,
            @Nullable SimulationReport simulation,
            @Nullable ObservedLoad observed,
            @Nullable HitRates hitRates) {
        hits = hitRates == null ? null : new HitRateReport(hitRates);
        this.observed = observed;
        this.simulation = simulation;
        this.analysis = analysis;
        this.origin = origin;
        tables = new BalanceTables(analysis);
        findings = new Findings(analysis);
        for (LoadLimit threshold : thresholds) {
            // A bounded load has no hit rate without a simulation.
            if (threshold.isHitRate() && hitRates == null && simulation != null) {
                threshold
                        .check(analysis, observed, simulation.hitRates())
                        .forEach(result -> verdicts.add(result.within(origin.of(simulation))));
            } else {
                threshold
                        .check(analysis, observed, hitRates == null ? Map.of() : hitRates.judged())
                        .forEach(result -> verdicts.add(result.within(origin)));
            }
        }
        goals = new Goals(analysis, thresholds);
        recommendation = recommend();
    }

    private String recommend() {
        if (simulation != null) {
            return simulation.text().conclusion().getLast();
        } else if (!origin.doubts().isEmpty()) {
            return "Resolve the warning about the input first, because the real servers may have another load.";
        } else if (analysis.input.hashesThroughout()) {
            return Recommendation.of(
                    analysis,
                    goals,
                    hits == null ? null : hits.rates(),
                    verdicts,
                    !origin.caveats().isEmpty());
        } else if (hits != null) {
            return hits.advice();
        }
        return (analysis.input.group().product() == null ? "Add --nodes with your configuration. Then add" : "Add")
                + " --simulate to see the headroom and to compare policies, or --cache-size to see the hit rate.";
    }

    /** Returns whether each key has a node, without which the report has no tables of keys. */
    public boolean placesKeys() {
        return !analysis.input.assumed();
    }

    /** Returns the logged load of servers that do not hash, with the most loaded servers if there are more than a limit. */
    public Optional<Table> observed(int limit) {
        return Optional.ofNullable(observed).map(load -> load.sheet(limit).table(limit));
    }

    /** Returns the hit rates by policy and by change, or nothing without caches. */
    public List<Table> hitRates() {
        return hits == null
                ? List.of()
                : hits.sheets().stream()
                        .map(sheet -> sheet.table(Integer.MAX_VALUE))
                        .toList();
    }

    /** Returns what was detected in the input, and how a report without keys was computed. */
    public List<String> notes() {
        return Stream.concat(origin.notes().stream(), findings.method().stream())
                .toList();
    }

    /** Returns the source of the report. */
    public Origin origin() {
        return origin;
    }

    /** Returns the simulated comparison, or null if there is none. */
    public @Nullable SimulationReport simulation() {
        return simulation;
    }

    /** Returns what the report takes for granted. */
    public List<String> assumptions() {
        return Stream.concat(
                        findings.assumptions().stream(), hits == null ? Stream.empty() : hits.assumptions().stream())
                .toList();
    }

    /** Returns the algorithm and the size of the input, in one line. */
    public String subject() {
        return observed != null ? observed.subject() : findings.subject();
    }

    /** Returns the main result, in one sentence. */
    public String headline() {
        return hits != null
                ? hits.headline()
                : observed != null
                        ? observed.headline()
                        : findings.balance(!origin.uncertainties().isEmpty());
    }

    /** Returns the words after the verdict, such as {@code 2 of 3 thresholds met}. */
    public String thresholdsMet() {
        long met = verdicts().stream()
                .filter(each -> each.verdict() == Verdict.PASS)
                .count();
        return met + " of " + Format.count(verdicts().size(), "threshold") + " met" + qualifier();
    }

    /** Returns the words that qualify the verdict if it is about no real keys, or about hashing that the nodes do not use. */
    private String qualifier() {
        return (analysis.isKeyless ? " without --keys" : "")
                + (placesKeys() && analysis.input.isHypothetical() ? " (hypothetical: with hashing)" : "");
    }

    /** Returns the advice, in one sentence. */
    public String recommendation() {
        return recommendation;
    }

    /** Returns the outcomes of the thresholds. */
    public List<LoadLimit.Result> verdicts() {
        return List.copyOf(verdicts);
    }

    /** Returns the worst verdict of the thresholds, or a pass if there are none. */
    public Verdict verdict() {
        return Verdict.worst(verdicts.stream().map(LoadLimit.Result::verdict));
    }

    /** Returns the reason for an inconclusive verdict. */
    public String uncertainty() {
        return Stream.concat(
                        origin.uncertainties().stream()
                                .filter(caveat -> simulation == null || !caveat.isSimulated())
                                .map(Caveat::text),
                        verdicts.stream()
                                .filter(each -> each.verdict() == Verdict.INCONCLUSIVE)
                                .map(each -> each.found().reason()))
                .findFirst()
                .orElse("");
    }

    /** Returns the number of nodes. */
    public int nodeCount() {
        return (observed == null ? analysis.current.nodes() : observed.nodes()).size();
    }

    /** Returns the table of all nodes, or of the most loaded nodes if there are more than a limit. */
    public Table nodes(int limit) {
        return tables.nodes(limit).table(limit);
    }

    /** Returns the table of max/mean and standard deviation. */
    public Table balance() {
        return tables.balance().table(Integer.MAX_VALUE);
    }

    /** Returns the table of algorithms, best first. It has no rows if they were not ranked. */
    public Table algorithms() {
        return tables.algorithms().table(Integer.MAX_VALUE);
    }

    /** Returns the other results as lines of text, by subject. */
    public Map<String, List<String>> findings() {
        Map<String, List<String>> lines = new LinkedHashMap<>();
        lines.put("uneven", findings.otherImbalances());
        lines.put("hot keys", findings.hotKeys());
        lines.put("changes", findings.changes());
        lines.put("failures", findings.failures());
        return lines;
    }

    /** Returns the report as a JSON document. */
    public String json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("format", "orrery-balance");
        json.put("v", 2);
        json.put("orrery", Version.current().toString());
        json.put("algorithm", analysis.input.algorithm().toString());
        json.put("description", analysis.input.description());
        json.put("keys", analysis.keys.size());
        json.put("requests", analysis.keys.requests());
        json.put(
                "measuredOn",
                !analysis.isKeyless ? "keys" : analysis.current.isExact() ? "hash-space" : "generated-keys");
        json.put("nodes", placesKeys() ? tables.nodes(Integer.MAX_VALUE).json() : List.of());
        Map<String, Object> balance = new LinkedHashMap<>();
        tables.balance().json().forEach(row -> balance.put(String.valueOf(row.remove("metric")), row));
        json.put("balance", placesKeys() ? balance : Map.of());
        json.put("skew", placesKeys() ? skew() : null);
        json.put("hotKeys", placesKeys() ? tables.hotKeys().json() : List.of());
        json.put("changes", changes());
        json.put("failures", tables.failures().json());
        json.put("unprotected", placesKeys() ? tables.unprotected().json() : List.of());
        json.put("algorithms", tables.algorithms().json());
        json.put("recommendation", recommendation);
        json.put("thresholds", thresholds().json());
        json.put("passed", verdict() == Verdict.PASS);
        json.put("doubts", origin.uncertainties().stream().map(Caveat::text).toList());
        json.put(
                "observed",
                observed == null ? null : observed.sheet(Integer.MAX_VALUE).json());
        json.put("hitRates", hits == null ? null : hits.sheets().get(0).json());
        json.put("hitRateChanges", hits == null ? null : hits.sheets().get(1).json());
        json.put("simulation", simulation == null ? null : simulation.json());
        json.put("assumptions", assumptions());
        json.put("notes", notes());
        json.put("warnings", origin.warnings());
        return JsonText.of(json);
    }

    private Map<String, @Nullable Object> skew() {
        Map<String, @Nullable Object> skew = new LinkedHashMap<>();
        skew.put("floor", Sheet.raw(analysis.wholeSkew.floor()));
        skew.put("unavoidableFraction", Sheet.raw(findings.unavoidable()));
        skew.put("idealHashLow", Sheet.raw(analysis.skew.low()));
        skew.put("idealHashMedian", Sheet.raw(analysis.skew.typical()));
        skew.put("idealHashHigh", Sheet.raw(analysis.skew.high()));
        return skew;
    }

    private List<Map<String, @Nullable Object>> changes() {
        List<Map<String, @Nullable Object>> changes = tables.changes().json();
        for (int i = 0; i < changes.size(); i++) {
            BalanceAnalysis.WhatIf change = analysis.changes.get(i);
            changes.get(i).put("moves", withoutChange(tables.transfers("moves", "change", List.of(change))));
            changes.get(i).put("replicaMoves", withoutChange(tables.replicaMoves(List.of(change))));
            changes.get(i)
                    .put("nodes", tables.nodesAfter(change, Integer.MAX_VALUE).json());
        }
        return changes;
    }

    private static List<Map<String, @Nullable Object>> withoutChange(Sheet<?> moves) {
        List<Map<String, @Nullable Object>> rows = moves.json();
        rows.forEach(move -> move.remove("change"));
        return rows;
    }

    private Sheet<LoadLimit.Result> thresholds() {
        return new Sheet<>("thresholds", verdicts)
                .raw("subject", LoadLimit.Result::subject)
                .raw("value", LoadLimit.Result::value)
                .raw("limit", each -> each.limit().limit())
                .raw("passed", each -> each.verdict() == Verdict.PASS);
    }

    /** Checks that a report can be written to a directory, before the keys are read. */
    public static void check(Path directory, boolean simulates) throws FolderException {
        if (simulates) {
            Draft.check(directory, OutputKind.BALANCE, ProxyScenario.FILE, "simulation.csv");
        }
        Stream<String> tables = Stream.of(
                        "nodes",
                        "balance",
                        "hot-keys",
                        "changes",
                        "moves",
                        "replica-moves",
                        "failures",
                        "failover",
                        "algorithms",
                        "hit-rates",
                        "hit-rate-changes")
                .map(name -> name + ".csv");
        Draft.check(
                directory,
                OutputKind.BALANCE,
                Stream.concat(tables, Stream.of(JSON, RunFolder.REPORT)).toArray(String[]::new));
    }

    /**
     * Writes all files into a directory, and removes the files of an earlier report that this one lacks.
     *
     * @param charts whether to write the charts as files too; the HTML report always has them
     * @return the path of the HTML report
     */
    public Path write(Path directory, boolean charts) throws FolderException {
        try (Draft draft = Draft.begin(directory, OutputKind.BALANCE)) {
            List<Sheet<?>> sheets = new ArrayList<>(hits == null ? List.of() : hits.sheets());
            if (placesKeys()) {
                sheets.addAll(List.of(
                        tables.nodes(Integer.MAX_VALUE),
                        tables.balance(),
                        tables.hotKeys(),
                        tables.changes(),
                        tables.transfers("moves", "change", analysis.changes),
                        tables.failures(),
                        tables.transfers("failover", "failed", analysis.failures),
                        tables.algorithms()));
            }
            for (Sheet<?> sheet : sheets) {
                draft.write(sheet.name() + ".csv", sheet.csv());
            }
            if (analysis.current.hasReplicas()) {
                draft.write(
                        "replica-moves.csv",
                        tables.replicaMoves(analysis.changes).csv());
            }
            draft.write(JSON, json());
            RingPlots ring = new RingPlots(analysis);
            List<Plot> ofRing = !placesKeys()
                    ? List.of()
                    : Stream.of(ring.ring(), ring.sizes(goals), ring.change())
                            .flatMap(Optional::stream)
                            .toList();
            draft.write(RunFolder.REPORT, new BalancePage(this, analysis, ofRing).html());
            List<Plot> plots = new ArrayList<>(placesKeys() ? new BalancePlots(analysis).all() : List.of());
            plots.addAll(ofRing);
            if (simulation != null) {
                draft.write("simulation.csv", simulation.tables().sheet().csv());
                draft.write(ProxyScenario.FILE, simulation.scenario());
                plots.add(simulation.plots().latency());
                simulation.plots().originLoad().ifPresent(plots::add);
            }
            if (charts && hits != null) {
                plots.add(hits.plot());
            }
            if (charts) {
                PlotFiles.write(draft, PlotFiles.of(plots, Figure.WIDTH));
            }
            draft.replaceResult();
        }
        return directory.resolve(RunFolder.REPORT);
    }
}
