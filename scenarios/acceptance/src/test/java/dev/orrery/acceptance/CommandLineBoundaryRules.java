package dev.orrery.acceptance;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.orrery.reports.document.JsonText;
import dev.orrery.reports.text.Markup;
import dev.orrery.scenarios.run.Runs;
import dev.orrery.scenarios.seeds.ParallelRuns;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.explore.Search;

/** The boundary of the command line, which only parses options and prints results. */
final class CommandLineBoundaryRules {
    private static final String CLI = "dev.orrery.scenarios.cli..";

    @ArchTest
    static final ArchRule onlyTheCommandLineParsesOptions = noClasses()
            .that()
            .resideOutsideOfPackage(CLI)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..")
            .because("other code receives values, and reports invalid values with UsageException");

    @ArchTest
    static final ArchRule nothingNeedsTheCommandLine = noClasses()
            .that()
            .resideOutsideOfPackage(CLI)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(CLI);

    @ArchTest
    static final ArchRule commandLineBuildsNoPagesOrDocuments = noClasses()
            .that()
            .resideInAPackage(CLI)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.orrery.reports.page",
                    "dev.orrery.reports.figure",
                    "dev.orrery.reports.chart",
                    "com.sun.net.httpserver")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(Markup.class, JsonText.class)
            .because("a result's HTML report and JSON document belong to the package that computes it");

    @ArchTest
    static final ArchRule commandLineDrivesNeitherTheEngineNorTheCheckers = noClasses()
            .that()
            .resideInAPackage(CLI)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Simulation.class, Runs.class, ParallelRuns.class, HistoryCheck.class)
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName(Search.class.getName())
            .because("the package that owns a result decides what to run and to check");

    private CommandLineBoundaryRules() {}
}
