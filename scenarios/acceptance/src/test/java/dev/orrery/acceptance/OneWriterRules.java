package dev.orrery.acceptance;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** The rule that all output goes through {@code Draft}, which protects the user's files. */
final class OneWriterRules {
    private static final String WRITER = "scenarios.output.(Draft|Staging|Manifest|OutputFile|LatestRun)";

    /** Classes that write only temporary files, caches or simulated disks. */
    private static final String NO_OUTPUT = String.join(
            "|",
            "sim.runtime.TemporaryFiles",
            "reports.chart.Fonts",
            "reports.keys.KeyStore",
            "scenarios.export.TraceFormat",
            "scenarios.diff.RunPair",
            "scenarios.bench.(ProcessWork|RaftBenchmarks|ReportBenchmarks)",
            "junit.Determinism",
            "programs.(FlakyService|rewrite.(AgentLoader|ClassStore|ProgramAgent))",
            "maelstrom.WasmCache",
            "supervisor.Supervisor");

    private static final String WRITES = String.join(
            "|",
            "java.nio.file.Files.(write|create|move|delete|newOutputStream|newBufferedWriter).*",
            "java.nio.file.Files.copy.*CopyOption.*",
            "java.io.File.(delete|renameTo|mkdir|create).*",
            "java.io.(FileOutputStream|FileWriter|PrintWriter|PrintStream).<init>\\((java.lang.String|java.io.File)\\b.*",
            "java.nio.file.StandardOpenOption.(WRITE|APPEND)",
            "org.jfree.chart.ChartUtils.save.*");

    @ArchTest
    static final ArchRule onlyDraftWritesOutput = noClasses()
            .that()
            .haveNameNotMatching("dev.orrery.(" + WRITER + "|" + NO_OUTPUT + ")(\\$.*)?")
            .should()
            .accessTargetWhere(target(WRITES))
            .because("output is written with Draft or OutputFile");

    @ArchTest
    static final ArchRule onlyNewOverwritesUnconditionally = noClasses()
            .that()
            .resideOutsideOfPackages("dev.orrery.scenarios.output")
            .and()
            .doNotHaveSimpleName("NewCommand")
            .should()
            .accessTargetWhere(target(".*(NewFile.begin.*|OutputKind.FORCED)"))
            .because("a command replaces only the files that Orrery wrote");

    private OneWriterRules() {}

    private static DescribedPredicate<JavaAccess<?>> target(String regex) {
        Pattern names = Pattern.compile(regex);
        return DescribedPredicate.describe(
                "the target matches " + regex,
                access -> names.matcher(access.getTarget().getFullName()).matches());
    }
}
