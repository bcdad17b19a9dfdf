package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.YamlNode;
import dev.orrery.scenarios.language.form.Entries;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.sim.fault.Trigger;
import dev.orrery.sim.fault.Trigger.Condition;
import dev.orrery.sim.fault.Trigger.Source;
import dev.orrery.sim.system.SystemProvider.EventType;
import dev.orrery.sim.time.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keys of the trigger of a fault: {@code when: {event: leader-elected, term: ">= 2", after: 200ms, times: 3}}. */
final class TriggerKeys {

    /** The key of a condition on a watched state. */
    private static final String VALUE = "value";

    private static final Key<Trigger, String> EVENT = Key.<Trigger, String>of(
                    "event",
                    Vocabularies.EVENT,
                    trigger -> trigger.source() == Source.EVENT ? trigger.name() : null,
                    "Waits until a node reports this event.")
            .examples("leader-elected", "election-started");

    private static final Key<Trigger, String> ROLE = Key.<Trigger, String>of(
                    "role",
                    Vocabularies.ROLE,
                    trigger -> trigger.source() == Source.ROLE ? trigger.name() : null,
                    "Waits until a node takes on this role.")
            .examples("leader", "candidate");

    private static final Key<Trigger, String> STATE = Key.<Trigger, String>of(
                    "state",
                    Scalars.NAME,
                    trigger -> trigger.source() == Source.STATE ? trigger.name() : null,
                    "Waits until this numeric state of a node changes, such as term or commit.")
            .examples("term", "commit");

    private static final Key<Trigger, DurationRange> AFTER = Key.<Trigger, DurationRange>of(
                    "after",
                    Scalars.RANGE_FROM_0,
                    Trigger::after,
                    "The delay after the report. For a range, it is" + " chosen at random each time.")
            .defaultValue("0s")
            .examples("200ms", "500ms..1s")
            .exampleSiblings("event: leader-elected");

    private static final Key<Trigger, Long> TIMES = Key.<Trigger, Long>of(
                    "times",
                    Scalars.number(1, 1_000_000_000),
                    Trigger::times,
                    "The maximum number of times that the fault starts.")
            .defaultValue("1")
            .examples("1", "3")
            .exampleSiblings("event: leader-elected");

    private static final Key<Trigger, Map<String, String>> CONDITION = Key.<Trigger, Map<String, String>>of(
                    "<number>",
                    new Entries<>(
                            "a field name and a comparison",
                            new Vocabulary("number", ProblemCode.UNKNOWN_KEY, scope -> Optional.empty()),
                            Scalars.TEXT),
                    TriggerKeys::written,
                    "A condition on the number in the report. The key is the field name, such as term for"
                            + " leader-elected, or 'value' for a state. The value is an integer, or a quoted"
                            + " comparison (== != < <= > >=) with an integer.")
            .defaultDescription("any number")
            .examples("{term: \">= 2\"}", "{term: \"< 2\"}")
            .exampleSiblings("event: leader-elected");

    /** The form of {@code when}. */
    static final Shape<Trigger> SHAPE = Shape.<Trigger>of(
                    "when",
                    "Triggers a fault when the system reports an event, a role or a state. The fault starts at least"
                            + " 1 ns later, after the handler that made the report has finished.",
                    "faults: [{partition: {target: {reporter: true}}, when: {…}, for: 1s}]")
            .key(EVENT)
            .key(ROLE)
            .key(STATE)
            .key(AFTER)
            .key(TIMES)
            .otherKeys(CONDITION)
            .exactlyOne(List.of(EVENT, ROLE, STATE))
            .rule(TriggerKeys::checkCondition)
            .make(TriggerKeys::trigger);

    private TriggerKeys() {}

    private static Trigger trigger(Values values) {
        Source source = values.has(EVENT) ? Source.EVENT : values.has(ROLE) ? Source.ROLE : Source.STATE;
        String name = values.get(values.has(EVENT) ? EVENT : values.has(ROLE) ? ROLE : STATE);
        Condition condition = null;
        Map<String, String> numbers = values.find(CONDITION);
        if (numbers != null) {
            for (Map.Entry<String, String> number : numbers.entrySet()) {
                Comparisons.Bound bound = Comparisons.parse(number.getValue());
                String field = source == Source.STATE ? "" : number.getKey();
                condition = new Condition(field, bound.comparison(), bound.number());
            }
        }
        return new Trigger(source, name, condition, values.get(AFTER), values.get(TIMES));
    }

    private static @Nullable Map<String, String> written(Trigger trigger) {
        Condition condition = trigger.condition();
        if (condition == null) {
            return null;
        }
        String name = condition.field().isEmpty() ? VALUE : condition.field();
        return Map.of(name, Comparisons.format(condition.comparison(), condition.value()));
    }

    private static void checkCondition(Values values, Scope scope) {
        if (!(values.at(CONDITION) instanceof YamlNode.Mapping conditions) || !values.has(CONDITION)) {
            return;
        }
        List<String> numbers = numbers(values, scope);
        boolean any = false;
        for (YamlNode.Entry entry : conditions.entries()) {
            if (!numbers.contains(entry.key().text())) {
                List<String> allowed = new ArrayList<>(numbers);
                SHAPE.keys().forEach(key -> allowed.add(key.name()));
                if (knowsNumbers(values, scope)) {
                    scope.unknownKey(ProblemCode.UNKNOWN_KEY, "key", entry.key(), allowed);
                }
            } else if (any) {
                scope.problem(ProblemCode.EXCLUDE_EACH_OTHER, entry.key(), "a trigger allows only one condition");
            } else {
                any = true;
                comparable(entry.value(), scope);
            }
        }
    }

    private static void comparable(YamlNode value, Scope scope) {
        if (value instanceof YamlNode.Scalar scalar) {
            try {
                Comparisons.parse(scalar.text());
            } catch (IllegalArgumentException wrong) {
                scope.problem(ProblemCode.NOT_A_COMPARISON, value, String.valueOf(wrong.getMessage()));
            }
        }
    }

    /** Returns whether the numbers in the report are known. */
    private static boolean knowsNumbers(Values values, Scope scope) {
        return values.find(STATE) != null
                || values.find(ROLE) != null
                || (values.find(EVENT) != null && scope.known(Facts.SYSTEM).isPresent());
    }

    private static List<String> numbers(Values values, Scope scope) {
        if (values.has(STATE)) {
            return List.of(VALUE);
        }
        String event = values.find(EVENT);
        return event == null
                ? List.of()
                : scope.known(Facts.SYSTEM).stream()
                        .flatMap(system -> system.events().stream())
                        .filter(type -> type.name().equals(event))
                        .map(EventType::field)
                        .filter(field -> !field.isEmpty())
                        .toList();
    }
}
