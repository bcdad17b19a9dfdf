package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.form.Alias;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.fault.Fault;
import dev.orrery.sim.fault.FaultAction;
import dev.orrery.sim.fault.PlannedFault;
import dev.orrery.sim.fault.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The builder of the key for one kind of fault, which by default lasts. */
final class FaultForm {
    private final String kind;
    private final String description;
    private final List<Key<Fault, ?>> keys = new ArrayList<>();
    private final List<Shape.Rule> rules = new ArrayList<>();
    private final List<Alias> aliases = new ArrayList<>();
    private String timing = "at: 1s, for: 1s";
    private String[] examples = {"{target: {nodes: [n1]}}", "{target: {nodes: [n2]}}"};

    FaultForm(String kind, String description) {
        this.kind = kind;
        this.description = description;
    }

    /** Returns a key for a parameter of an action. */
    @SuppressWarnings("unchecked") // The key is used only for faults with this kind of action.
    static <A extends FaultAction, T> Key<Fault, T> parameter(
            String name, Form<T> form, Key.Getter<A, T> getter, String description) {
        return Key.of(name, form, fault -> getter.of((A) fault.action()), description);
    }

    /** Sets that the fault is over at once. */
    FaultForm atOnce() {
        timing = "at: 1s";
        return this;
    }

    /** Sets two or more examples, each in one line of YAML, if the fault has more than a target. */
    FaultForm examples(String... yaml) {
        examples = yaml;
        return this;
    }

    /** Adds a key. */
    FaultForm key(Key<Fault, ?> key) {
        keys.add(key);
        return this;
    }

    /** Accepts another name for a key. */
    FaultForm alias(String name, Key<Fault, ?> key) {
        aliases.add(Alias.of(name, key.name()));
        return this;
    }

    /** Adds a constraint. */
    FaultForm rule(Shape.Rule rule) {
        rules.add(rule);
        return this;
    }

    /** Returns the key of a fault that hits one server by default. */
    Key<PlannedFault, Fault> ofNodes(Function<Values, FaultAction> action) {
        Key<Fault, Target> target = TargetKeys.one();
        keys.add(0, target);
        return of(values -> action.apply(values).on(values.get(target)));
    }

    /** Returns the key of a fault. */
    Key<PlannedFault, Fault> of(Function<Values, Fault> fault) {
        Shape<Fault> shape = Shape.of(kind, description, "faults: [{" + kind + ": {…}, " + timing + "}]");
        for (Key<Fault, ?> key : keys) {
            shape.key(key.exampleSiblings().isEmpty() ? key.exampleSiblings(neighbours(key)) : key);
        }
        shape.shortForm(keys.stream().filter(this::canStandAlone).toList());
        rules.forEach(shape::rule);
        aliases.forEach(shape::alias);
        List<String> names = keys.stream().map(Key::name).toList();
        TargetKeys.ALIASES.stream()
                .filter(alias -> names.contains(alias.key()) && !names.contains(alias.name()))
                .forEach(shape::alias);
        return Key.<PlannedFault, Fault>of(
                        kind,
                        shape.make(fault),
                        planned -> planned.fault().kind().equals(kind) ? planned.fault() : null,
                        description)
                .examples(examples)
                .exampleSiblings(timing);
    }

    /** Returns whether a key's value can stand for the whole fault, as in {@code delay: 50ms}, without a second plausible meaning. */
    private boolean canStandAlone(Key<Fault, ?> key) {
        return switch (kind) {
            case "kill", "stop", "pause", "reset", "remove-node", "replace-node" ->
                key.name().equals("target");
            case "partition" -> List.of("shape", "groups", "target").contains(key.name());
            // Any string is a timer name, including the 5s of Toxiproxy's timeout.
            case "timeout" -> false;
            default -> key.isRequired() && keys.stream().filter(Key::isRequired).count() == 1;
        };
    }

    /** Returns an example of the target and of each required key, except one, in one line of YAML. */
    private String neighbours(Key<Fault, ?> but) {
        return keys.stream()
                .filter(key -> key != but && (key.isRequired() || key.name().equals("target")))
                .map(key -> key.name() + ": " + key.examples().get(0))
                .collect(Collectors.joining(", "));
    }
}
