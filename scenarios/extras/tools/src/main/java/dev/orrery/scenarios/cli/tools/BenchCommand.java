package dev.orrery.scenarios.cli.tools;

import dev.orrery.scenarios.bench.BenchmarkGroup;
import dev.orrery.scenarios.bench.Goal;
import dev.orrery.scenarios.bench.Measurement;
import dev.orrery.scenarios.cli.ExitCode;
import dev.orrery.scenarios.cli.Subcommand;
import dev.orrery.scenarios.version.Version;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code orrery bench}: measures the overhead of the simulator, as ratios. */
@Command(
        name = "bench",
        hidden = true,
        description = {
            "Benchmarks the simulator (for Orrery developers).",
            "",
            "Each row compares a feature with a plain loop that does the same work without the simulator, or a check"
                    + " with one pass over the history. Both run alternately in the same process. Unlike the other"
                    + " columns, the ratio hardly depends on the machine. Times are CPU time.",
            "",
            "The process, report and growth groups start the program repeatedly, as users do, so they include JVM startup."
        },
        exitCodeList = {" 0:the benchmarks completed", " 1:a check gave a wrong verdict"},
        footer = {"", "Examples:", "  orrery bench", "  orrery bench check --json"})
final class BenchCommand extends Subcommand {
    private static final double MILLION = 1e6;
    private static final String A_SECOND = "/s";
    private static final String ROW = "%-40s %10s %10s %-10s %8s  %s%n";

    private static final String MARKDOWN_ROW = "| %s | %s | %s | %s | %s | %s |%n";

    @Parameters(
            paramLabel = "GROUP",
            arity = "0..*",
            description = "The benchmark groups to run: ${COMPLETION-CANDIDATES}. Default: all but growth and real.")
    private List<BenchmarkGroup> groups = new ArrayList<>();

    @Option(names = "--json", description = "Print one JSON document: [{name, value, unit, baseline, ratio, goal}].")
    private boolean json;

    @Option(
            names = "--markdown",
            description = "Print the results as a Markdown page, with the machine and the" + " versions.")
    private boolean markdown;

    @Override
    protected int execute() {
        List<Measurement> all = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        PrintWriter out = out();
        if (markdown) {
            printPageHeader(out);
        } else if (!json) {
            out.printf(Locale.ROOT, ROW, "", "measured", "baseline", "", "ratio", "goal");
        }
        for (BenchmarkGroup group : groups.isEmpty()
                ? EnumSet.complementOf(EnumSet.of(BenchmarkGroup.GROWTH, BenchmarkGroup.REAL))
                : groups) {
            group.run(
                    measured -> {
                        all.add(measured);
                        if (!json) {
                            print(measured, out, markdown ? MARKDOWN_ROW : ROW);
                        }
                    },
                    (contest, why) -> wrong.add(contest + ": " + why));
        }
        if (json) {
            out.println(JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(all));
        }
        wrong.forEach(why -> report("error: " + why));
        return wrong.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static void printPageHeader(PrintWriter out) {
        out.println("""
            # Performance

            This page shows how fast Orrery simulates systems, checks histories and writes reports. The results table is the output of
            `orrery bench --markdown`.

            Each row compares a benchmark (**measured**) with a **baseline**: a plain loop, the same work without one feature, or another
            program. The **ratio** is the benchmark's time divided by the baseline's, so 2 means twice as slow. Unlike the other columns,
            it hardly depends on the machine. MicroRaft, the baseline for Raft operations, runs without disks, digest, history or invariants.

            ## Results
            """);
        out.printf(
                Locale.ROOT,
                "Orrery %s, Java %s, %s, %d processors.%n%n",
                Version.current().stamp(),
                System.getProperty("java.version"),
                System.getProperty("os.name") + " on " + System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors());
        out.println("| benchmark | measured | baseline | unit | ratio | goal |");
        out.println("|---|---|---|---|---|---|");
    }

    private static void print(Measurement measured, PrintWriter out, String row) {
        boolean rate = measured.unit().endsWith(A_SECOND);
        out.printf(
                Locale.ROOT,
                row,
                measured.name(),
                figure(rate ? measured.value() / MILLION : measured.value()),
                figure(rate ? measured.baseline() / MILLION : measured.baseline()),
                rate ? "M " + measured.unit() : measured.unit(),
                String.format(Locale.ROOT, "%.2f", measured.ratio()),
                goal(measured));
        out.flush();
    }

    private static String goal(Measurement measured) {
        Goal goal = measured.goal();
        return goal == null
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%s at most %s%s",
                        goal.figure(),
                        BigDecimal.valueOf(goal.most()).stripTrailingZeros().toPlainString(),
                        measured.misses() ? ", missed" : "");
    }

    /** Formats a figure, with more decimals if it is small. */
    private static String figure(double value) {
        return String.format(Locale.ROOT, value < 1 ? "%.4f" : "%.2f", value);
    }
}
