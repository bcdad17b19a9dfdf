package dev.orrery.sim.check.linearizability;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.Counted;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.SearchBudget;
import dev.orrery.sim.check.explain.OperationText;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.history.Operation.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks sequential consistency (Lamport, How to make a multiprocessor computer that correctly executes multiprocess programs, 1979): one
 * order of all operations, which keeps the order of each session, explains all answers. Real time between sessions does not count.
 *
 * <p>Unlike linearizability, it cannot be decided object by object. A linearizable history is sequentially consistent. Otherwise the
 * check searches for an order, which takes exponential time in the worst case, so it has a budget.
 */
public final class SequentialCheck implements HistoryCheck {
    /** The name of the check. */
    public static final String NAME = "sequential";

    /** The guarantee in plain words. */
    public static final String DESCRIPTION =
            "Sequential consistency: a single order of all operations explains all responses. The order"
                    + " preserves each client's own order, but need not match real time across clients, so a read"
                    + " may return a stale value.";

    /** The approximate memory for each visited configuration, in bytes. */
    private static final int BYTES_PER_CONFIGURATION = 400;

    private static final int MAX_LISTED = 4;

    private final Model<?> model;
    private final SearchBudget budget;

    /** Creates a check with a budget for the whole history. */
    public SequentialCheck(Model<?> model, SearchBudget budget) {
        this.model = model;
        this.budget = budget;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CheckResult check(History history) {
        if (history.isTimed()) {
            CheckResult linearizable = new LinearizabilityCheck(model, budget).check(history, history::placeOf);
            if (linearizable.outcome() == CheckResult.Outcome.PASS) {
                return new CheckResult(
                        NAME,
                        CheckResult.Outcome.PASS,
                        linearizable.message() + ", even in real time",
                        CheckResult.NO_EVENT,
                        List.of(),
                        linearizable.certificate(),
                        linearizable.notExercised(),
                        linearizable.kind());
            }
        }
        int answered = history.count(Outcome.OK);
        if (answered == 0) {
            return CheckResult.inconclusive(NAME, "no operation got a response, so there is nothing to check");
        }
        Search<?> search = new Search<>(model, history);
        long maxSteps = Math.min(budget.steps(), budget.bytes() / BYTES_PER_CONFIGURATION);
        Boolean found = search.find(maxSteps);
        if (found == null) {
            return CheckResult.inconclusive(
                    NAME,
                    "the history is not linearizable, and the search for an order that ignores real time"
                            + " gave up after " + maxSteps + " steps. " + budget.adviceForSteps());
        }
        return found
                ? LinearizabilityCheck.exercised(
                        CheckResult.pass(
                                NAME,
                                Counted.of(answered, "completed operation")
                                        + " have a legal order, but not in real time"),
                        history,
                        model)
                : CheckResult.fail(NAME, search.explanation(), search.farthestStuck())
                        .ofKind(NAME);
    }

    /**
     * A depth-first search over the positions of all sessions. A read is placed as soon as it is legal, since that excludes no order.
     */
    private static final class Search<S> {
        /** The positions of the sessions, and the state of each object. */
        private record Configuration<S>(List<Integer> positions, Map<Optional<Object>, S> states) {}

        private record Position(int session, int index) {}

        private final Model<S> model;
        private final List<List<Operation>> sessions = new ArrayList<>();

        /** By the session of a detached operation, the position in its client's session from which it can take effect. */
        private final Map<Integer, Position> origins = new TreeMap<>();

        /** The objects of the answered operations. */
        private final Set<Optional<Object>> objects = new LinkedHashSet<>();

        private final int answered;
        private Configuration<S> farthest;
        private int most = -1;

        Search(Model<S> model, History history) {
            this.model = model;
            Map<Integer, List<Operation>> bySession = new TreeMap<>();
            for (Operation operation : history.operations()) {
                if (operation.outcome() != Outcome.FAIL) {
                    bySession
                            .computeIfAbsent(history.sessionOf(operation.process()), first -> new ArrayList<>())
                            .add(operation);
                }
            }
            sessions.addAll(bySession.values());
            for (int session = 0; session < bySession.size(); session++) {
                detachUnknown(session);
            }
            this.answered = history.count(Outcome.OK);
            this.farthest = new Configuration<>(new ArrayList<>(), new LinkedHashMap<>());
        }

        /** Gives a separate session to each operation with an unknown outcome, because it may take effect after its client's later operations. */
        private void detachUnknown(int session) {
            List<Operation> kept = new ArrayList<>();
            for (Operation operation : sessions.get(session)) {
                if (operation.outcome() == Outcome.OK) {
                    kept.add(operation);
                    objects.add(objectOf(operation));
                } else if (!model.isReadOnly(operation)) {
                    origins.put(sessions.size(), new Position(session, kept.size()));
                    sessions.add(List.of(operation));
                }
            }
            sessions.set(session, kept);
        }

        /** Returns whether there is an order; null if the budget was spent. */
        @Nullable
        Boolean find(long maxSteps) {
            Set<Configuration<S>> visited = new LinkedHashSet<>();
            Deque<Configuration<S>> open = new ArrayDeque<>();
            Integer[] start = new Integer[sessions.size()];
            Arrays.fill(start, 0);
            open.push(new Configuration<>(List.of(start), new LinkedHashMap<>()));
            while (!open.isEmpty()) {
                Configuration<S> here = placeReads(open.pop());
                if (!visited.add(here)) {
                    continue;
                }
                if (visited.size() > maxSteps) {
                    return null;
                }
                int placed = placed(here);
                if (placed > most) {
                    most = placed;
                    farthest = here;
                }
                if (placed == answered) {
                    return true;
                }
                List<Configuration<S>> next = new ArrayList<>();
                for (int session : latestFirst(here)) {
                    Operation operation = next(here, session);
                    for (Optional<Object> object :
                            StrayOperations.isStray(model, operation) ? objects : List.of(objectOf(operation))) {
                        Configuration<S> after = after(here, session, operation, object);
                        if (after != null) {
                            next.add(after);
                        }
                    }
                }
                next.forEach(open::push);
            }
            return false;
        }

        private int placed(Configuration<S> here) {
            int placed = 0;
            for (int session = 0; session < sessions.size(); session++) {
                placed +=
                        (int) sessions.get(session).subList(0, here.positions().get(session)).stream()
                                .filter(operation -> operation.outcome() == Outcome.OK)
                                .count();
            }
            return placed;
        }

        private Configuration<S> placeReads(Configuration<S> begun) {
            Configuration<S> here = begun;
            for (int session = 0; session < sessions.size(); session++) {
                while (here.positions().get(session) < sessions.get(session).size()) {
                    Operation operation = next(here, session);
                    Configuration<S> after =
                            model.isReadOnly(operation) ? after(here, session, operation, objectOf(operation)) : null;
                    if (after == null) {
                        break;
                    }
                    here = after;
                }
            }
            return here;
        }

        /** The sessions that are not at their end, the one whose next operation was invoked first at the end. */
        private List<Integer> latestFirst(Configuration<S> here) {
            List<Integer> left = new ArrayList<>();
            for (int session = 0; session < sessions.size(); session++) {
                Position origin = origins.get(session);
                if (here.positions().get(session) < sessions.get(session).size()
                        && (origin == null || here.positions().get(origin.session()) >= origin.index())) {
                    left.add(session);
                }
            }
            left.sort((one, other) ->
                    Integer.compare(next(here, other).index(), next(here, one).index()));
            return left;
        }

        private Operation next(Configuration<S> here, int session) {
            return sessions.get(session).get(here.positions().get(session));
        }

        private static List<Integer> advanced(Configuration<?> here, int session) {
            List<Integer> positions = new ArrayList<>(here.positions());
            positions.set(session, positions.get(session) + 1);
            return positions;
        }

        /** The configuration after the next operation of a session; null if that is not legal here. */
        private @Nullable Configuration<S> after(
                Configuration<S> here, int session, Operation operation, Optional<Object> object) {
            S before = state(here, object);
            S after = model.step(before, operation);
            if (after == null) {
                return null;
            }
            Map<Optional<Object>, S> states = here.states();
            if (!after.equals(before)) {
                states = new LinkedHashMap<>(states);
                states.put(object, after);
            }
            return new Configuration<>(advanced(here, session), states);
        }

        private Optional<Object> objectOf(Operation operation) {
            return Optional.ofNullable(model.object(operation));
        }

        private S state(Configuration<S> here, Optional<Object> object) {
            S known = here.states().get(object);
            return known == null ? model.initial() : known;
        }

        /** The operations that come next in their sessions where the search got farthest. */
        List<Integer> farthestStuck() {
            return stuck().stream().map(Operation::index).toList();
        }

        private List<Operation> stuck() {
            List<Operation> stuck = new ArrayList<>();
            latestFirst(farthest).forEach(session -> stuck.add(0, next(farthest, session)));
            stuck.removeIf(operation -> operation.outcome() != Outcome.OK);
            return stuck;
        }

        String explanation() {
            List<Operation> stuck = stuck();
            StringBuilder text = new StringBuilder(
                    "no order that preserves each client's order explains all responses: the longest has " + most
                            + " of " + answered + ", and none of these can come next");
            for (Operation operation : stuck.subList(0, Math.min(MAX_LISTED, stuck.size()))) {
                text.append("\n  ")
                        .append(OperationText.nameAndClient(operation))
                        .append(" returned ")
                        .append(OperationText.value(operation.output()))
                        .append(
                                operation.key() == null
                                        ? ", where the value is "
                                        : ", where key " + operation.key() + " is ")
                        .append(model.describe(state(farthest, objectOf(operation))));
            }
            return text.toString();
        }
    }
}
