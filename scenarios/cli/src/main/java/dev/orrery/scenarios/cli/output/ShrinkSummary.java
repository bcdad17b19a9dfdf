package dev.orrery.scenarios.cli.output;

import dev.orrery.reports.text.Format;
import dev.orrery.reports.text.TextLayout;
import dev.orrery.scenarios.invocation.Reproduction;
import dev.orrery.scenarios.language.keys.ScenarioWriter;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Signature;
import dev.orrery.scenarios.shrink.RunSize;
import dev.orrery.scenarios.shrink.ShrinkResult;
import dev.orrery.sim.random.Seed;
import dev.orrery.sim.time.Durations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of shrinking a run, as text.
 *
 * @param scenario the name of the original scenario
 * @param file the file with the smallest case
 */
public record ShrinkSummary(String scenario, ShrinkResult shrunk, Path file) {

    /**
     * Returns the lines for people; if quiet, only the verdict.
     *
     * @param seed the seed of the original run
     */
    public List<String> lines(Seed seed, StatusSymbols symbols, boolean quiet) {
        String verdict = symbols.success("SHRUNK") + "  " + reduction() + ", in " + Format.count(shrunk.runs(), "run")
                + (shrunk.atFixedPoint() ? "" : "; the search stopped early, so a smaller case may exist");
        if (quiet) {
            return List.of(verdict);
        }
        List<String> lines = new ArrayList<>();
        lines.add(symbols.strong(scenario) + "  seed " + seed.brief()
                + (seed.equals(shrunk.seed()) ? "" : "; the smallest case has a different seed"));
        lines.add("  " + symbols.fail() + " " + shrunk.signature());
        for (RunResult.Threshold other : shrunk.otherMisses()) {
            boolean isKept = Signature.fails(shrunk.run().result(), other.name());
            lines.add("  " + symbols.fail() + " " + other.name() + ": also misses the limit " + other.limit()
                    + (isKept ? ", before and after shrinking" : ", which the case does not test"));
        }
        lines.addAll(
                hasOnlyFewerFaults()
                        ? ScenarioWriter.faults(shrunk.subject().scenario().faults())
                                .indent(2)
                                .lines()
                                .toList()
                        : table(symbols));
        lines.add(verdict);
        lines.add(TextLayout.field("scenario", file.toString()));
        lines.add(TextLayout.field("reproduce", Reproduction.typed("replay", file.toString())));
        lines.add(TextLayout.field("explain", Reproduction.typed("explain", file.toString())));
        return lines;
    }

    /** Returns whether the faults were all that could shrink, because the system's own test decides the rest. */
    private boolean hasOnlyFewerFaults() {
        return !shrunk.subject().scenario().system().hasBuiltInClients();
    }

    private String reduction() {
        RunSize before = shrunk.before();
        RunSize after = shrunk.after();
        // With fewer faults, clients can complete more operations, and each operation is a decision.
        if (after.decisions() >= before.decisions() && !hasOnlyFewerFaults()) {
            return Format.count(before.faults(), "fault") + " in " + Durations.brief(before.durationNanos()) + " to "
                    + after.faults() + " in " + Durations.brief(after.durationNanos());
        }
        return hasOnlyFewerFaults()
                ? Format.count(shrunk.before().faults(), "fault") + " to "
                        + shrunk.after().faults()
                : Format.count(shrunk.before().decisions(), "decision") + " to "
                        + Format.count(shrunk.after().decisions());
    }

    private List<String> table(StatusSymbols symbols) {
        List<List<String>> rows = new ArrayList<>(rows());
        rows.remove(row("keys", 0, 0));
        List<String> lines = new ArrayList<>(TextLayout.table(List.of("", "before", "after"), rows, 1));
        for (int i = 0; i < rows.size(); i++) {
            if (rows.get(i).get(1).equals(rows.get(i).get(2))) {
                lines.set(i + 1, symbols.faint(lines.get(i + 1)));
            }
        }
        return lines;
    }

    private List<List<String>> rows() {
        RunSize before = shrunk.before();
        RunSize after = shrunk.after();
        return Stream.of(
                        row(
                                "virtual time",
                                Durations.brief(before.durationNanos()),
                                Durations.brief(after.durationNanos())),
                        row("events", before.events(), after.events()),
                        row("servers", before.servers(), after.servers()),
                        row("clients", before.clients(), after.clients()),
                        row("operations", before.operations(), after.operations()),
                        row("keys", before.keys(), after.keys()),
                        row("faults", before.faults(), after.faults()),
                        row(
                                "time with faults",
                                Durations.brief(before.faultNanos()),
                                Durations.brief(after.faultNanos())),
                        row("messages with random delivery", before.randomDeliveries(), after.randomDeliveries()),
                        row("messages with fixed delivery", before.explicitDeliveries(), after.explicitDeliveries()),
                        row("non-default options", before.options(), after.options()))
                .filter(row -> !row.subList(1, 3).equals(List.of("0", "0")))
                .toList();
    }

    private static List<String> row(String name, long before, long after) {
        return row(name, Format.count(before), Format.count(after));
    }

    private static List<String> row(String name, String before, String after) {
        return List.of(name, before, after);
    }
}
