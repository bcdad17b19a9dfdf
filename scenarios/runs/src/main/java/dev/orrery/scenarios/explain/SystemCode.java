package dev.orrery.scenarios.explain;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.keys.Catalog;
import dev.orrery.scenarios.run.Project;
import java.util.List;

/**
 * The code of a system under test, with a way to run another copy of it.
 *
 * @param classes the classes whose projects contain the code
 */
public record SystemCode(List<Class<?>> classes, Copy copy) {
    private static final Project ALGORITHMS = new Project("dev.orrery.algorithms");

    /** A way to create a system from the classes of another loader. */
    @FunctionalInterface
    public interface Copy {
        /** Returns a catalog with the system, its workload and its checks. */
        Catalog load(ClassLoader loader) throws ReflectiveOperationException;
    }

    /** Returns the code of a system on the class path. */
    public static SystemCode of(Scenario scenario) {
        return new SystemCode(List.of(scenario.system().provider().getClass()), Catalog::of);
    }

    /** Returns the projects that can be copied. The simulator itself cannot. */
    public List<Project> projects() {
        return classes.stream()
                .map(type -> Project.of(type.getName()))
                .filter(project -> !project.isOrrery() || project.equals(ALGORITHMS))
                .distinct()
                .toList();
    }
}
