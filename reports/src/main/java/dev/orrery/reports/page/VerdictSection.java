package dev.orrery.reports.page;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.wording.RunWording;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.output.SavedRun;
import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.result.LatencyFigures;
import dev.orrery.scenarios.result.RequestFigures;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.sim.exhibit.Leadership;
import java.util.List;

/** The top of a run's report: the verdict, the next commands and the key numbers. */
final class VerdictSection {
    /** The options of a run that {@code shrink}, {@code explain} and {@code sweep} accept too. */
    private static final List<String> SHARED_OPTIONS =
            List.of("--set", "--scheduler", "--depth", "--events", "--window");

    private static final int MAX_WARNINGS = 3;
    private static final int MAX_THRESHOLD_TILES = 3;

    private VerdictSection() {}

    static void write(PageFrame page, SavedRun run, boolean hasViewer) {
        RunResult result = run.result();
        Verdict verdict = result.outcome().verdict();
        if (result.outcome().expect().equals("pass") || verdict == Verdict.INCONCLUSIVE) {
            page.verdict(verdict, verdict.word());
        } else if (result.outcome().expected()) {
            page.verdict(Verdict.PASS, "expected failure");
        } else {
            page.verdict(Verdict.FAIL, verdict == Verdict.PASS ? "expected failure missing" : "unexpected failure");
        }
        page.headline(Verdicts.headline(result));
        page.failure(verdict == Verdict.FAIL ? result.source().sha256() : "");
        result.checks().stream()
                .filter(check -> check.verdict() == verdict && verdict != Verdict.PASS)
                .limit(1)
                .forEach(check -> page.paragraph(check.brief()));
        thresholds(page, result);
        caveats(page, result);
        if (!result.source().overrides().isEmpty()) {
            page.note("With " + String.join(", ", new Overrides(result.source().overrides()).shown()));
        }
        if (hasViewer && verdict == Verdict.FAIL) {
            page.markup().element("a", "Step through the run", "href", "#viewer", "class", "go");
        }
        nextCommands(
                page,
                result,
                run.insight().arguments().stream()
                        .map(word -> result.source().overrides().contains(word) ? Overrides.shown(word) : word)
                        .toList());
        page.command("Reproduce", reproduce(run));
        tiles(page, result);
    }

    /** Returns the command that reproduces the run. Before 0.5.0, a stored command could contain private values. */
    static String reproduce(SavedRun run) {
        String command = run.reproduce();
        for (String value : run.result().source().overrides()) {
            // The run may come from another platform.
            for (boolean isWindows : List.of(true, false)) {
                command = command.replace(
                        " " + Reproduction.quoted(value, isWindows), " " + Reproduction.quoted(Overrides.shown(value)));
            }
        }
        return command;
    }

    private static void nextCommands(PageFrame page, RunResult result, List<String> arguments) {
        if (arguments.isEmpty()
                || arguments.stream().anyMatch(word -> word.startsWith("--") && !SHARED_OPTIONS.contains(word))) {
            return;
        }
        String seed = result.source().seed().brief();
        boolean failed = result.outcome().verdict() == Verdict.FAIL;
        if (failed) {
            page.command("Shrink", Reproduction.command("shrink", arguments, "--seed", seed));
        }
        if (failed
                || !result.outages().isEmpty()
                || !result.details().partialOutages().isEmpty()) {
            page.command("Explain", Reproduction.command("explain", arguments, "--seed", seed));
        } else {
            page.command("More seeds", Reproduction.command("sweep", arguments, "--seeds", "100"));
        }
    }

    /** Writes the value and the limit of each threshold that was not met. */
    private static void thresholds(PageFrame page, RunResult result) {
        result.thresholds().stream()
                .filter(threshold -> threshold.verdict() != Verdict.PASS)
                .forEach(threshold -> page.check(
                        threshold.verdict(), threshold.name() + ": " + RunWording.measured(result, threshold)));
    }

    private static void caveats(PageFrame page, RunResult result) {
        List<FaultWarning> warnings = result.plan().caveats();
        warnings.stream().limit(MAX_WARNINGS).forEach(warning -> page.warning(warning.text()));
        if (warnings.size() > MAX_WARNINGS) {
            page.note("result.json lists all " + Format.count(warnings.size(), "warning") + ".");
        }

        RunWording.unrecovered(result).ifPresent(words -> page.paragraph("Unrecovered: " + words + "."));
        if (!result.capacity().remark().isEmpty()) {
            page.paragraph("Load: " + result.capacity().remark() + ".");
        }
        result.capacity().latencyRemarks().forEach(remark -> page.paragraph("Latency: " + remark + "."));
        if (result.outcome().interrupted()) {
            page.paragraph("The run was interrupted after "
                    + Format.duration(result.extent().virtualNanos())
                    + " of virtual time. This report shows the events up to that point.");
        }
    }

    private static void tiles(PageFrame page, RunResult result) {
        result.thresholds().stream()
                .filter(threshold -> threshold.verdict() == Verdict.FAIL)
                .limit(MAX_THRESHOLD_TILES)
                .forEach(missed -> page.tile(
                        missed.name(), result.details().valueOf(missed), "misses the limit " + missed.limit()));
        RequestFigures requests = result.requests();
        if (result.hasLoad()) {
            page.tile(
                    "requests due" + RunWording.measuredPeriod(result),
                    Format.count(requests.counts().due()),
                    RequestFigures.describe(requests.counts()));
        }
        if (!(result.lock() instanceof Leadership) && !result.latency().isEmpty()) {
            requests.latency(result.impact().operation()).ifPresent(latency -> latencyTile(page, result, latency));
        }
        if (!result.plan().steps().isEmpty()) {
            page.tile("faults", Format.count(result.plan().effective().size()), "with an effect");
        }
        page.tile(
                "virtual time",
                Format.duration(result.extent().virtualNanos()),
                result.system().name() + ", " + nodes(result));
    }

    private static void latencyTile(PageFrame page, RunResult result, LatencyFigures all) {
        page.tile(
                "p50 latency" + (all.f().equals(LatencyFigures.ALL) ? "" : " of " + all.f()),
                result.impact().latency(all.f(), all.p50()).text(),
                "p99 " + result.impact().latency(all.f(), all.p99()).text());
    }

    private static String nodes(RunResult result) {
        int nodes = result.system().nodes().size();
        return result.reports().roles().stream()
                        .anyMatch(change -> change.role().equals("resource"))
                ? Format.count(nodes - 1, "server") + " and the resource"
                : Format.count(nodes, "node");
    }
}
