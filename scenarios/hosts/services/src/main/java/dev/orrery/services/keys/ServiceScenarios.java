package dev.orrery.services.keys;

import dev.orrery.scenarios.Scenario;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.keys.ScenarioKind;
import dev.orrery.services.ServiceSystem;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The kind of scenario that has services and a test. */
public final class ServiceScenarios implements ScenarioKind {
    static final String KEY = "services";

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public Shape<Scenario> shape() {
        return ServiceScenarioKeys.SHAPE;
    }

    @Override
    public @Nullable Scenario read(YamlNode.Mapping root, Scope scope) {
        return ServiceScenarioKeys.read(root, scope);
    }

    @Override
    public boolean includes(Scenario scenario) {
        return scenario.system().provider() instanceof ServiceSystem;
    }

    @Override
    public String writeKey(Scenario scenario) {
        return ServiceSystem.of(scenario).services().entrySet().stream()
                .map(each -> "  " + each.getKey() + ": " + ServiceKeys.SHAPE.write(each.getValue()) + "\n")
                .collect(Collectors.joining("", KEY + ":\n", ""));
    }
}
