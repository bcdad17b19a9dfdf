package dev.orrery.acceptance;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The rules of the architecture: the direction of dependencies, and the forbidden contents of packages. */
@AnalyzeClasses(packages = "dev.orrery", importOptions = ProductClasses.class)
final class ArchitectureTest {
    /** The checkers, their workloads and the history files. Certificates are plain results, which the engine passes on. */
    private static final DescribedPredicate<JavaClass> CHECKERS_AND_FILE_READERS = resideInAnyPackage(
                    "dev.orrery.sim.[check|history|workload].*..", "dev.orrery.sim.explore..")
            .and(resideOutsideOfPackage("dev.orrery.sim.check.certificate"));

    /** Hashing, locks and Raft, with the packages that they are built from. */
    private static final DescribedPredicate<JavaClass> CORE_ALGORITHMS = resideInAnyPackage(
            "dev.orrery.algorithms",
            "dev.orrery.algorithms.[hashing|lock|raft]..",
            "dev.orrery.algorithms.[encoding|mutant|procedure|statemachine]..");

    @ArchTest
    static final ArchTests oneWriter = ArchTests.in(OneWriterRules.class);

    @ArchTest
    static final ArchTests commandLineBoundary = ArchTests.in(CommandLineBoundaryRules.class);

    @ArchTest
    static final ArchTests modules = ArchTests.in(ModuleRules.class);

    @ArchTest
    static final ArchRule engineNeedsNoCheckerOrFileReader = noClasses()
            .that(resideInAnyPackage("dev.orrery.sim..").and(not(CHECKERS_AND_FILE_READERS)))
            .should()
            .dependOnClassesThat(CHECKERS_AND_FILE_READERS)
            .because("the engine must be readable on its own");

    @ArchTest
    static final ArchRule hashingLocksAndRaftNeedNoOtherSystem = noClasses()
            .that(CORE_ALGORITHMS)
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.orrery.algorithms..").and(not(CORE_ALGORITHMS)))
            .because("hashing, locks and Raft must be readable on their own");

    @ArchTest
    static final ArchRule runNeedsNoReaderOfHistories = noClasses()
            .that()
            .resideInAPackage("dev.orrery.scenarios.run..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.orrery.scenarios.history..")
            .because("only services and commands read the histories of other programs");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("dev.orrery.(**)").should().beFreeOfCycles();

    /** The files of a cycle can only be understood and changed together. */
    @ArchTest
    static void atMost20SourceFilesFormACycle(JavaClasses product) {
        assertEquals(List.of(), FileCycles.of(product).largerThan(20));
    }

    @ArchTest
    static final ArchRule simulationsShareNoMutableStaticState = classes()
            .that()
            .resideInAnyPackage("dev.orrery.sim..", "dev.orrery.algorithms..")
            .should(haveOnlyFinalStaticFields())
            .because("simulations run side by side and no run may depend on the runs before it");

    @ArchTest
    static final ArchRule packagesAreNamedForWhatTheyHold = noClasses()
            .should()
            .resideInAnyPackage("..util..", "..utils..", "..common..", "..impl..", "..manager..", "..helper..")
            .because("such a name says nothing about what is inside");

    @ArchTest
    static final ArchRule everyPackageSaysWhatLivesInIt = classes()
            .should(resideInAPackageMarkedNullMarked())
            .because("package-info.java is where a package explains itself");

    @ArchTest
    static final ArchRule onlyTheInputPackageDecompressesDecodesAndTokenizes = noClasses()
            .that()
            .resideOutsideOfPackage("dev.orrery.reports.input")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(GZIPInputStream|Inflater|InflaterInputStream|CharsetDecoder)")
            .orShould()
            .dependOnClassesThat()
            .resideInAnyPackage("..commons.compress..", "..commons.io..", "..fastcsv..")
            .orShould()
            .accessFieldWhere(target(nameMatching("UTF_16.*")))
            .because("all commands must read a user's file in the same way: use TextFile, TextStream and CsvRow");

    private static ArchCondition<JavaClass> resideInAPackageMarkedNullMarked() {
        return new ArchCondition<>("reside in a package whose package-info.java is @NullMarked") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                boolean marked = type.getPackage().isAnnotatedWith(NullMarked.class);
                events.add(new SimpleConditionEvent(type, marked, type.getFullName()));
            }
        };
    }

    private static ArchCondition<JavaClass> haveOnlyFinalStaticFields() {
        return new ArchCondition<>("have only final static fields") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (JavaField field : type.getFields()) {
                    if (field.getModifiers().contains(JavaModifier.STATIC)) {
                        boolean isFinal = field.getModifiers().contains(JavaModifier.FINAL);
                        events.add(new SimpleConditionEvent(field, isFinal, field.getFullName()));
                    }
                }
            }
        };
    }
}
