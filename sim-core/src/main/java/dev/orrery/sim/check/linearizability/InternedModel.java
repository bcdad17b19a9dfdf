package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.collection.LongIntMap;
import dev.orrery.sim.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A model with numbered states and operations, which makes a search fast: equal states share a number, operations that the model
 * cannot distinguish share a <em>kind</em>, and each step from a state with a kind is computed only once.
 */
final class InternedModel<S> {

    /** The operation is illegal in this state. */
    static final int ILLEGAL = -1;

    /** The operation is illegal in this state and stays so until another operation overwrites the state. */
    static final int FOREVER_ILLEGAL = -2;

    private static final int MAX_KINDS_IN_ROWS = 64;

    /** All properties of an operation that a model may depend on. */
    private record Kind(
            String f,
            @Nullable Object input,
            @Nullable Object output,
            boolean answered,
            @Nullable String client) {

        /** Written out, since the JVM links a record's own methods at run time, which takes longer than a small search. */
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Kind kind
                    && answered == kind.answered
                    && f.equals(kind.f)
                    && Objects.equals(input, kind.input)
                    && Objects.equals(output, kind.output)
                    && Objects.equals(client, kind.client);
        }

        @Override
        public int hashCode() {
            int hash = 31 * f.hashCode() + Objects.hashCode(input);
            hash = 31 * hash + Objects.hashCode(output);
            return 31 * hash + Objects.hashCode(client);
        }
    }

    private final Model<S> model;
    private final Map<S, Integer> numberOfState = new LinkedHashMap<>();
    private final List<S> states = new ArrayList<>();
    private final Map<Kind, Integer> numberOfKind = new LinkedHashMap<>();
    private final List<Operation> examples = new ArrayList<>();
    private byte[] effects = new byte[16];
    private final LongIntMap steps = new LongIntMap();

    /** The steps of the first kinds, a row for each state: 0 if unknown, else the resulting state or error code plus 3. */
    private int[] rows = new int[MAX_KINDS_IN_ROWS];

    private long queries;
    private boolean someReadsAreForeverIllegal;

    static final byte OTHER = 0;
    static final byte READS = 1;
    static final byte OVERWRITES = 2;

    InternedModel(Model<S> model) {
        this.model = model;
        number(model.initial());
    }

    /** The number of the initial state. */
    static int initial() {
        return 0;
    }

    S state(int number) {
        return states.get(number);
    }

    /** The kind of an operation, which it shares with all that the model cannot distinguish from it. */
    int kind(Operation operation) {
        boolean answered = operation.outcome() == Operation.Outcome.OK;
        Kind kind = new Kind(
                operation.f(),
                operation.input(),
                operation.output(),
                answered,
                model.knowsClients() ? operation.client() : null);
        Integer known = numberOfKind.putIfAbsent(kind, examples.size());
        if (known != null) {
            return known;
        }
        if (examples.size() == effects.length) {
            effects = Arrays.copyOf(effects, 2 * effects.length);
        }
        effects[examples.size()] =
                model.isReadOnly(operation) ? READS : model.overwrites(operation) ? OVERWRITES : OTHER;
        examples.add(operation);
        return examples.size() - 1;
    }

    /** The effect of a kind on the state: {@link #READS}, {@link #OVERWRITES} or {@link #OTHER}. */
    byte effect(int kind) {
        return effects[kind];
    }

    boolean commute(int kind, int other) {
        return model.commute(examples.get(kind), examples.get(other));
    }

    /** The state after an operation of this kind, or {@link #ILLEGAL} or {@link #FOREVER_ILLEGAL}. */
    int step(int state, int kind) {
        queries++;
        if (kind < MAX_KINDS_IN_ROWS) {
            int known = rows[state * MAX_KINDS_IN_ROWS + kind];
            return known != 0 ? known - 3 : compute(state, kind);
        }
        int known = steps.get(key(state, kind));
        return known != LongIntMap.NONE ? known : compute(state, kind);
    }

    private int compute(int state, int kind) {
        S before = states.get(state);
        Operation example = examples.get(kind);
        S after = model.step(before, example);
        int number;
        if (after != null) {
            number = effects[kind] == READS ? state : number(after);
        } else {
            number = model.canBecomeLegal(before, example) ? ILLEGAL : FOREVER_ILLEGAL;
            someReadsAreForeverIllegal |= number == FOREVER_ILLEGAL && effects[kind] == READS;
        }
        if (kind < MAX_KINDS_IN_ROWS) {
            rows[state * MAX_KINDS_IN_ROWS + kind] = number + 3;
        } else {
            steps.put(key(state, kind), number);
        }
        return number;
    }

    /**
     * Whether a read was {@link #FOREVER_ILLEGAL} in some state. If none ever was, as with a register, it is not worth looking
     * ahead to the next read.
     */
    boolean someReadsAreForeverIllegal() {
        return someReadsAreForeverIllegal;
    }

    /** The number of calls of {@link #step}. */
    long queries() {
        return queries;
    }

    /** The approximate memory in bytes; a state or an operation counts as 200. */
    long bytes() {
        return steps.bytes() + 4L * rows.length + 200L * states.size() + 200L * examples.size();
    }

    /** The number of a state, which is new if no equal state has one. */
    int number(S state) {
        Integer known = numberOfState.putIfAbsent(state, states.size());
        if (known != null) {
            return known;
        }
        states.add(state);
        if (states.size() * MAX_KINDS_IN_ROWS > rows.length) {
            rows = Arrays.copyOf(rows, 2 * rows.length);
        }
        return states.size() - 1;
    }

    private static long key(int state, int kind) {
        return (long) state << 32 | kind;
    }
}
