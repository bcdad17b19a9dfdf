package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.WorkloadSpec;
import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.ListForm;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.scenarios.language.form.Vocabulary;
import dev.orrery.sim.history.CompareAndSet;
import dev.orrery.sim.system.Invocation;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.workload.PlannedOperation;
import dev.orrery.sim.workload.WorkloadHooks;
import dev.orrery.sim.workload.WorkloadProvider;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keys of an operation that a client invokes at a given time: {@code {client: c2, f: write, key: 3, value: 7, at: 3200ms}}. They have the
 * names that Jepsen gives them in histories.
 */
public final class PlannedOperationKeys {
    private static final Vocabulary CLIENT_NAME = new Vocabulary(
            "client",
            ProblemCode.UNKNOWN_NODE,
            scope -> scope.known(Facts.CLIENTS)
                    .map(clients -> IntStream.rangeClosed(1, clients)
                            .mapToObj(client -> "c" + client)
                            .toList()));

    private static final Vocabulary FUNCTION = new Vocabulary(
            "operation",
            ProblemCode.UNKNOWN_OPERATION,
            scope -> scope.known(Facts.WORKLOAD)
                    .filter(workload -> !WorkloadHooks.of(workload).plannable().isEmpty())
                    .map(workload -> WorkloadHooks.of(workload).plannable().stream()
                            .map(Invocation::f)
                            .toList()));

    private static final Key<PlannedOperation, String> CLIENT = Key.<PlannedOperation, String>of(
                    "client", CLIENT_NAME, PlannedOperation::client, "The client.")
            .required()
            .examples("c1", "c2")
            .exampleSiblings("f: write, key: 3, value: 7, at: 1s");

    private static final Key<PlannedOperation, String> F = Key.<PlannedOperation, String>of(
                    "f",
                    FUNCTION,
                    operation -> operation.invocation().f(),
                    "The function, as named in the history. `orrery list workloads -v` shows an example of each"
                            + " function.")
            .required()
            .examples("read", "delete")
            .exampleSiblings("client: c1, key: 3, at: 1s");

    private static final Key<PlannedOperation, Object> KEY = Key.<PlannedOperation, Object>of(
                    "key",
                    DataForm.ARGUMENT,
                    operation -> operation.invocation().key(),
                    "The key to access, if the function takes one.")
            .defaultDescription("none")
            .examples("3", "4")
            .exampleSiblings("client: c1, f: read, at: 1s");

    private static final Key<PlannedOperation, Object> VALUE = Key.<PlannedOperation, Object>of(
                    "value",
                    DataForm.ARGUMENT,
                    operation -> plain(operation.invocation().value()),
                    "The argument, if the function takes one: a value to write, [from, to] for a compare-and-set, or"
                            + " the steps of a transaction.")
            .defaultDescription("none")
            .examples("7", "8")
            .exampleSiblings("client: c1, f: write, key: 3, at: 1s");

    private static final Key<PlannedOperation, Long> AT = Key.<PlannedOperation, Long>of(
                    "at",
                    Scalars.TIME,
                    PlannedOperation::at,
                    "The time of the invocation. A busy client completes" + " its current operation first.")
            .required()
            .examples("500ms", "1s")
            .exampleSiblings("client: c1, f: write, key: 3, value: 7");

    /** The list of planned operations. */
    static final Key<WorkloadSpec, List<PlannedOperation>> OPERATIONS = Key.<WorkloadSpec, List<PlannedOperation>>of(
                    "operations",
                    new ListForm<>("a list of operations, each with a client and a time", shape(), 1, false),
                    WorkloadSpec::planned,
                    "Operations that clients invoke at given times, in addition to the generated load.")
            .whenOmitted(List.of(), "only the generated load")
            .examples(
                    "[{client: c1, f: write, key: 3, value: 7, at: 1s}]",
                    "[{client: c1, f: write, key: 3, value: 7, at: 1s}, {client: c2, f: read, key: 3, at: 1100ms}]")
            .exampleSiblings("name: register");

    private PlannedOperationKeys() {}

    private static Shape<PlannedOperation> shape() {
        return Shape.<PlannedOperation>of(
                        "operation",
                        "An operation that a client invokes at a given time, or as soon as it is idle.",
                        "workload: {name: register, operations: [{…}]}")
                .key(CLIENT)
                .key(F)
                .key(KEY)
                .key(VALUE)
                .key(AT)
                .rule(PlannedOperationKeys::checkFunction)
                .rule((values, scope) -> Limits.beforeTheEnd(values, scope, AT))
                .make(values -> new PlannedOperation(
                        values.get(CLIENT),
                        new Invocation(values.get(F), values.find(KEY), argument(values.get(F), values.find(VALUE))),
                        values.get(AT)));
    }

    /** Returns the values of the keys {@code f}, {@code key} and {@code value} of an operation, each in one line of YAML. */
    public static Map<String, String> example(Invocation invocation) {
        Map<String, String> example = new LinkedHashMap<>();
        example.put(F.name(), invocation.f());
        if (invocation.key() != null) {
            example.put(KEY.name(), DataForm.ARGUMENT.write(invocation.key()));
        }
        Object value = plain(invocation.value());
        if (value != null) {
            example.put(VALUE.name(), DataForm.ARGUMENT.write(value));
        }
        return example;
    }

    private static void checkFunction(Values values, Scope scope) {
        WorkloadProvider workload = scope.known(Facts.WORKLOAD).orElse(null);
        SystemProvider system = scope.known(Facts.SYSTEM).orElse(null);
        String f = values.find(F);
        if (workload == null || f == null) {
            return;
        }
        if (WorkloadHooks.of(workload).plannable().isEmpty()) {
            scope.problem(
                    ProblemCode.NOT_SERVED,
                    values.mapping(),
                    "operations of the workload " + workload.name() + " depend on each other, so you cannot add any:"
                            + " use another workload, such as register");
            return;
        }
        if (system != null && !system.operations().contains(f)) {
            scope.problem(
                    ProblemCode.NOT_SERVED,
                    values.at(F),
                    "the system " + system.name() + " does not support the operation '" + f + "', only "
                            + String.join(", ", system.operations()));
            return;
        }
        Optional<Invocation> example = WorkloadHooks.of(workload).plannable().stream()
                .filter(one -> one.f().equals(f))
                .findFirst();
        example.ifPresent(one -> {
            checkArgument(values, KEY, f, one.key(), scope);
            checkArgument(values, VALUE, f, plain(one.value()), scope);
        });
    }

    private static void checkArgument(
            Values values, Key<PlannedOperation, Object> key, String f, @Nullable Object example, Scope scope) {
        Object given = values.find(key);
        if (!values.has(key) && example != null) {
            scope.problem(
                    ProblemCode.MISSING_KEY,
                    values.at(F),
                    "'" + f + "' needs '" + key + "', such as " + key + ": " + DataForm.ARGUMENT.write(example));
        } else if (values.has(key) && example == null) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY, values.keyAt(key), "'" + f + "' takes no '" + key + "': remove it");
        } else if (example != null && given != null && !isLike(example, given)) {
            scope.problem(
                    ProblemCode.WRONG_ARGUMENT,
                    values.at(key),
                    "'" + key + "' of '" + f + "' must have the same form as " + DataForm.ARGUMENT.write(example));
        }
    }

    /** Returns whether a value has the types of an example. A list in an example stands for any number of lists like those in it. */
    private static boolean isLike(@Nullable Object example, @Nullable Object value) {
        if (!(example instanceof List<?> examples)) {
            return example == null ? value == null : value != null && example.getClass() == value.getClass();
        }
        if (!(value instanceof List<?> list) || list.isEmpty()) {
            return false;
        }
        if (examples.get(0) instanceof List<?>) {
            return list.stream().allMatch(one -> examples.stream().anyMatch(other -> isStep(other, one)));
        }
        return list.size() == examples.size()
                && IntStream.range(0, list.size()).allMatch(i -> isLike(examples.get(i), list.get(i)));
    }

    /** Returns whether a value is a step of a transaction like an example: one with the same function and arguments of the same types. */
    private static boolean isStep(@Nullable Object example, @Nullable Object value) {
        return isLike(example, value)
                && example instanceof List<?> one
                && value instanceof List<?> other
                && one.get(0).equals(other.get(0));
    }

    /** Returns an argument as a scenario has it. */
    private static @Nullable Object plain(@Nullable Object argument) {
        return argument instanceof CompareAndSet change ? Arrays.asList(change.from(), change.to()) : argument;
    }

    /** Returns an argument as a client needs it: the inverse of {@link #plain}. */
    private static @Nullable Object argument(String f, @Nullable Object plain) {
        return f.equals("cas") && plain instanceof List<?> change
                ? new CompareAndSet(change.get(0), change.get(1))
                : plain;
    }
}
