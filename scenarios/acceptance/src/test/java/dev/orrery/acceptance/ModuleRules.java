package dev.orrery.acceptance;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The arrows between the modules, as docs/architecture.md draws them. */
final class ModuleRules {
    /** Each module's directory, with the modules that it may use. It may also use whatever they may use. */
    private static final String ARROWS = """
            sim-core
            algorithms                sim-core
            reports/data              sim-core
            scenarios/language        reports/data
            scenarios/runs            scenarios/language
            scenarios/reproduce       scenarios/runs
            reports                   scenarios/runs
            reports/balance           reports algorithms
            scenarios/cli             scenarios/reproduce reports/balance

            sim-core/native           sim-core
            algorithms/real           algorithms sim-core/native
            scenarios/hosts/services  scenarios/runs
            scenarios/hosts/junit     scenarios/reproduce reports
            scenarios/hosts/programs  scenarios/hosts/junit sim-core/native

            sim-core/maelstrom        sim-core/native
            algorithms/extras         algorithms
            scenarios/extras/bench    scenarios/reproduce algorithms sim-core/native
            scenarios/extras/studies  scenarios/extras/bench algorithms/extras
            scenarios/extras/tools    scenarios/cli scenarios/extras/bench algorithms/extras
            """;

    private ModuleRules() {}

    @ArchTest
    static void modulesFollowTheirArrows(JavaClasses product) {
        Map<String, Set<String>> usable = usableModules();
        LayeredArchitecture modules = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String module : usable.keySet()) {
            modules = modules.layer(module).definedBy(builtIn(module));
        }
        for (String module : usable.keySet()) {
            modules = modules.whereLayer(module)
                    .mayOnlyAccessLayers(usable.get(module).toArray(String[]::new));
        }
        modules.ensureAllClassesAreContainedInArchitecture().check(product);
    }

    /** Returns all modules that each module may use, including itself. */
    private static Map<String, Set<String>> usableModules() {
        Map<String, Set<String>> usable = new LinkedHashMap<>();
        for (String line : ARROWS.lines().filter(each -> !each.isEmpty()).toList()) {
            List<String> words = List.of(line.split(" +", -1));
            Set<String> modules = new TreeSet<>(Set.of(words.getFirst()));
            words.stream().skip(1).map(usable::get).forEach(modules::addAll);
            usable.put(words.getFirst(), modules);
        }
        return usable;
    }

    private static DescribedPredicate<JavaClass> builtIn(String directory) {
        return DescribedPredicate.describe(
                "built in " + directory,
                type -> type.getSource().stream()
                        .anyMatch(source -> source.getUri().toString().contains("/" + directory + "/target/")));
    }
}
