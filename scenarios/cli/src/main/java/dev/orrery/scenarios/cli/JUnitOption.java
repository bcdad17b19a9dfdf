package dev.orrery.scenarios.cli;

import dev.orrery.reports.latency.LogReport;
import dev.orrery.scenarios.output.OutputFile;
import dev.orrery.scenarios.output.OutputKind;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.scenarios.result.Verdict;
import dev.orrery.scenarios.sweep.JUnitReport;
import dev.orrery.scenarios.sweep.JUnitReport.TestCase;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --junit} of the commands whose test cases are thresholds or variants. */
final class JUnitOption {
    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description =
                    "Also write a JUnit XML report for CI, with a test case for each threshold, or for each variant of a scenario.")
    private @Nullable Path file;

    /** The exit code of a command, and its test cases. */
    record Tested(int exitCode, List<TestCase> cases) {
        /** Returns the result of a report on logs. */
        static Tested of(LogReport report) {
            return new Tested(
                    ExitCode.of(report.verdict()),
                    report.thresholds().stream().map(Tested::of).toList());
        }

        private static TestCase of(RunResult.Threshold threshold) {
            String value = LogReport.line(threshold);
            return new TestCase(threshold.name() + " " + threshold.limit(), threshold.verdict(), value, value, value);
        }
    }

    /** The work of a command. */
    interface Work {
        Tested run() throws Exception;
    }

    /** Runs a command, writes the report, and returns the exit code. After an error, the report has that error. */
    int record(String command, Work work) throws Exception {
        if (file != null) {
            OutputFile.check(file, OutputKind.JUNIT);
        }
        // Otherwise, CI would publish the report of an earlier command.
        List<TestCase> cases =
                List.of(new TestCase(command, Verdict.INCONCLUSIVE, "ended with an error, which is on standard error"));
        try {
            Tested tested = work.run();
            cases = tested.cases().isEmpty()
                    ? List.of(new TestCase(command, Verdict.PASS, "", "", "no threshold was checked"))
                    : tested.cases();
            return tested.exitCode();
        } finally {
            if (file != null) {
                OutputFile.write(file, OutputKind.JUNIT, JUnitReport.of("orrery " + command, cases));
            }
        }
    }
}
