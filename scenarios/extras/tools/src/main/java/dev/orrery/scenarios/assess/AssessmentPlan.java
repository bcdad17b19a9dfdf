package dev.orrery.scenarios.assess;

import dev.orrery.scenarios.config.Source;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.language.Overrides;
import dev.orrery.scenarios.language.YamlReader;
import dev.orrery.scenarios.language.keys.Profile;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.source.ScenarioArgument;
import dev.orrery.scenarios.source.ScenarioText;
import java.util.List;

/** The failure modes in which a cluster is tested, and the remedies that are tried. */
public record AssessmentPlan(Product product, Timing timing, List<FailureMode> modes, List<Remedy> remedies) {
    /**
     * Plans the assessment of a cluster.
     *
     * @param files the cluster's configuration files, with which each remedy is combined
     * @param real whether the installed product runs instead of the model
     * @throws UsageException if the cluster cannot be assessed
     */
    public static AssessmentPlan of(
            ScenarioText file, Overrides overrides, ScenarioArgument argument, List<Source> files, boolean real) {
        if (!argument.subject().scenario().system().hasBuiltInClients()) {
            throw new UsageException("assess measures built-in clients, which services do not have: use sweep");
        }
        Product product = Product.of(Profile.product(file.text(), overrides), specifiesCpu(file, overrides));
        Timing timing = Timing.of(argument.subject().scenario());
        Subject subject = real ? onRealServers(product, argument.subject()) : argument.subject();
        List<FailureMode> modes = Situation.modes(subject, timing, product);
        if (modes.isEmpty()) {
            throw new UsageException("'" + argument.word()
                    + "' has settings that apply after the assessment ends, or that depend on its own"
                    + " faults; remove them");
        }
        return new AssessmentPlan(product, timing, modes, real ? List.of() : Remedy.all(product, files));
    }

    private static boolean specifiesCpu(ScenarioText file, Overrides overrides) {
        return YamlReader.parse(file.text()).at("cpu") != null
                || overrides.arguments().stream().anyMatch(value -> value.startsWith("cpu"));
    }

    private static Subject onRealServers(Product product, Subject model) {
        try {
            return Situation.changed(model, RealProduct.values(product.name(), model))
                    .orElseThrow();
        } catch (UsageException unsupported) {
            throw new UsageException("--real: " + unsupported.getMessage(), unsupported);
        }
    }
}
