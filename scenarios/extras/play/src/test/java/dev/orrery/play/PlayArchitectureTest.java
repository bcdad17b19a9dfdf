package dev.orrery.play;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The rules of the architecture for this module, which the normal build does not see. */
@AnalyzeClasses(packages = "dev.orrery.play", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("long")
@ArchTag("browser")
final class PlayArchitectureTest {

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("dev.orrery.play.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule engineNeedsNeitherTheCommandLineNorTheCompiler = noClasses()
            .that()
            .resideInAnyPackage("dev.orrery.play.engine..", "dev.orrery.play.standin..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "dev.orrery.scenarios.cli..", "dev.orrery.scenarios.browser..", "dev.orrery.play.build..")
            .because("it runs in the browser");
}
