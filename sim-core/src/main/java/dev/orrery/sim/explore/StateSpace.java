package dev.orrery.sim.explore;

import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.explore.NodeStates.Event;
import dev.orrery.sim.explore.NodeStates.Outcome;
import dev.orrery.sim.explore.StatefulInvariant.Cause;
import dev.orrery.sim.explore.Transition.Kind;
import dev.orrery.sim.explore.UntimedHost.TimerId;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Mix;
import dev.orrery.sim.trace.RecordShapes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * The states of the whole system, and the transitions between them. A state is an array of numbers:
 *
 * <pre>
 * each node's state | each invariant's state | crashes, drops, duplicates | each server's timer count | messages, sorted
 * </pre>
 */
final class StateSpace {
    /** Stands for the boots at the start. */
    static final int NO_TRANSITION = -1;

    /** The name of the invariant that an exception in a handler violates. */
    static final String THROWS = "no-exception";

    private static final int CRASHES = 0;
    private static final int DROPS = 1;
    private static final int DUPLICATES = 2;

    private final Model model;
    private final Bounds bounds;
    private final int nodes;
    private final List<NodePermutation> permutations;
    private final MessageTable messages;
    private final NodeStates nodeStates;
    private final List<StatefulInvariant> stateful = new ArrayList<>();
    private final StatelessInvariants stateless;

    private final int invariantsAt;
    private final int faultsAt;
    private final int firedAt;
    private final int messagesAt;

    private int[] next = new int[64];

    /** The sums of hashes of the state that is being expanded, under each permutation. */
    private final long[] base;

    /** The sums of hashes of the next state. */
    private final long[] sums;

    private final Steps steps;
    private long beyond;

    /** Receives the transitions from a state. */
    interface Steps {
        /**
         * Receives a transition without a violation.
         *
         * @param state the state after it; the array is reused
         * @param hash the hash of the state, which symmetric states share
         */
        void step(int transition, int[] state, int length, long hash);

        /** Receives a transition that violates an invariant. */
        void violation(int transition, String invariant, String message);
    }

    StateSpace(Model model, Bounds bounds, Steps steps) {
        this.model = model;
        this.bounds = bounds;
        this.steps = steps;
        nodes = model.nodes().size();
        RecordShapes shapes = new RecordShapes();
        permutations = NodePermutation.all(
                nodes,
                model.alike().stream()
                        .map(group -> group.stream().map(NodeId::index).toList())
                        .toList());
        base = new long[permutations.size()];
        sums = new long[permutations.size()];
        messages = new MessageTable(shapes, permutations);
        nodeStates = new NodeStates(model, bounds, shapes, permutations, messages);
        List<Supplier<Invariant>> withoutFingerprint = new ArrayList<>();
        for (Supplier<Invariant> factory : model.startedInvariants()) {
            if (factory.get() instanceof Fingerprinted) {
                stateful.add(new StatefulInvariant(factory, nodeStates, shapes, permutations, model.nodes()));
            } else {
                withoutFingerprint.add(factory);
            }
        }
        stateless = new StatelessInvariants(withoutFingerprint, nodeStates, model.nodes());
        invariantsAt = nodes;
        faultsAt = invariantsAt + stateful.size();
        firedAt = faultsAt + 3;
        messagesAt = firedAt + model.servers();
    }

    /**
     * Boots all nodes, in their order.
     *
     * @return whether no invariant is violated; if one is, it was reported with {@link #NO_TRANSITION}
     */
    boolean begin() {
        int length = messagesAt;
        reserve(length);
        for (int node = 0; node < nodes; node++) {
            Outcome outcome = nodeStates.boot(node);
            if (outcome.error() != null) {
                steps.violation(NO_TRANSITION, THROWS, outcome.error());
                return false;
            }
            next[node] = outcome.state();
            for (int sent : outcome.sent()) {
                length = insert(length, sent);
            }
            if (!updateInvariants(NO_TRANSITION, node, Cause.BOOT)) {
                return false;
            }
        }
        sumHashes(next, length);
        return finish(NO_TRANSITION, length);
    }

    /** Takes each transition that is possible from a state. */
    void expand(int[] state, int length) {
        sumHashes(state, length);
        System.arraycopy(sums, 0, base, 0, sums.length);
        for (int at = messagesAt; at < length; at++) {
            int message = state[at];
            // Equal messages lead to equal states, so one of them is enough.
            if (at == messagesAt || state[at - 1] != message) {
                deliver(state, length, at, Kind.DELIVER);
                if (state[faultsAt + DUPLICATES] < bounds.duplicates()) {
                    deliver(state, length, at, Kind.DUPLICATE);
                }
                if (state[faultsAt + DROPS] < bounds.drops()) {
                    drop(state, length, at);
                }
            }
        }
        for (int server = 0; server < model.servers(); server++) {
            if (state[firedAt + server] < bounds.timers()) {
                for (int timer : nodeStates.get(state[server]).timers()) {
                    fire(state, length, server, timer);
                }
            }
            if (state[faultsAt + CRASHES] < bounds.crashes()) {
                crash(state, length, server);
            }
        }
    }

    private void deliver(int[] state, int length, int at, Kind kind) {
        int message = state[at];
        int node = messages.receiver(message);
        Outcome outcome = nodeStates.after(state[node], Event.receive(message));
        int kept = copy(state, length, kind == Kind.DELIVER ? at : length);
        if (kind == Kind.DUPLICATE) {
            count(state, DUPLICATES);
        }
        apply(Transition.of(kind, message), node, outcome, kept, Cause.EVENT);
    }

    private void drop(int[] state, int length, int at) {
        int kept = copy(state, length, at);
        count(state, DROPS);
        finish(Transition.of(Kind.DROP, state[at]), kept);
    }

    private void fire(int[] state, int length, int server, int timer) {
        Outcome outcome = nodeStates.after(state[server], Event.fire(timer));
        int kept = copy(state, length, length);
        int times = next[firedAt + server]++;
        addFired(server, times, -1);
        addFired(server, times + 1, 1);
        apply(Transition.fire(server, timer), server, outcome, kept, Cause.EVENT);
    }

    /** Crashes a server. Messages in flight to it are lost. */
    private void crash(int[] state, int length, int server) {
        Outcome outcome = nodeStates.after(state[server], Event.CRASH);
        int kept = copy(state, messagesAt, messagesAt);
        for (int at = messagesAt; at < length; at++) {
            if (messages.receiver(state[at]) == server) {
                messages.hashes().takeFrom(sums, state[at]);
            } else {
                reserve(kept + 1);
                next[kept++] = state[at];
            }
        }
        count(state, CRASHES);
        apply(Transition.of(Kind.CRASH, server), server, outcome, kept, Cause.CRASH);
    }

    private void count(int[] state, int fault) {
        next[faultsAt + fault]++;
        long change = faults(next) - faults(state);
        for (int i = 0; i < sums.length; i++) {
            sums[i] += change;
        }
    }

    /** Copies this state to the next one, without the message at one place; {@code without} is the length to keep all. */
    private int copy(int[] state, int length, int without) {
        reserve(length);
        System.arraycopy(base, 0, sums, 0, base.length);
        System.arraycopy(state, 0, next, 0, without);
        if (without == length) {
            return length;
        }
        messages.hashes().takeFrom(sums, state[without]);
        System.arraycopy(state, without + 1, next, without, length - without - 1);
        return length - 1;
    }

    private void apply(int transition, int node, Outcome outcome, int kept, Cause cause) {
        if (outcome.error() != null) {
            steps.violation(transition, THROWS, outcome.error());
            return;
        }
        if (outcome.exceedsBound()) {
            beyond++;
            return;
        }
        nodeStates.hashes().takeFrom(sums, next[node]);
        nodeStates.hashes().addTo(sums, outcome.state());
        next[node] = outcome.state();
        int length = kept;
        for (int sent : outcome.sent()) {
            messages.hashes().addTo(sums, sent);
            length = insert(length, sent);
        }
        if (updateInvariants(transition, node, cause)) {
            finish(transition, length);
        }
    }

    private int insert(int length, int message) {
        reserve(length + 1);
        int at = length;
        while (at > messagesAt && next[at - 1] > message) {
            next[at] = next[at - 1];
            at--;
        }
        next[at] = message;
        return length + 1;
    }

    private void reserve(int length) {
        if (length > next.length) {
            next = Arrays.copyOf(next, 2 * length);
        }
    }

    /** Updates the states of the stateful invariants after a node's event. Returns whether all of them hold. */
    private boolean updateInvariants(int transition, int node, Cause cause) {
        for (int i = 0; i < stateful.size(); i++) {
            int state = stateful.get(i).after(next[invariantsAt + i], next[node], cause);
            if (state < 0) {
                steps.violation(
                        transition, stateful.get(i).name(), stateful.get(i).violation(state));
                return false;
            }
            SymmetryHashes hashes = stateful.get(i).hashes();
            hashes.takeFrom(sums, next[invariantsAt + i]);
            hashes.addTo(sums, state);
            next[invariantsAt + i] = state;
        }
        return true;
    }

    private boolean finish(int transition, int length) {
        StatelessInvariants.Finding finding = stateless.check(next);
        if (finding != null) {
            steps.violation(transition, finding.invariant(), finding.message());
            return false;
        }
        steps.step(transition, next, length, hash());
        return true;
    }

    /** Returns the hash of the next state: the least one under all permutations, so that symmetric states have the same. */
    private long hash() {
        long least = Long.MAX_VALUE;
        for (long sum : sums) {
            least = Math.min(least, Mix.mix64(sum));
        }
        return least;
    }

    /**
     * Computes the hashes of a state as sums of its parts, so that they do not depend on the order of nodes and messages. The hash of
     * each part includes its owner.
     */
    private void sumHashes(int[] state, int length) {
        Arrays.fill(sums, faults(state));
        for (int node = 0; node < nodes; node++) {
            nodeStates.hashes().addTo(sums, state[node]);
        }
        for (int i = 0; i < stateful.size(); i++) {
            stateful.get(i).hashes().addTo(sums, state[invariantsAt + i]);
        }
        for (int server = 0; server < model.servers(); server++) {
            addFired(server, state[firedAt + server], 1);
        }
        for (int at = messagesAt; at < length; at++) {
            messages.hashes().addTo(sums, state[at]);
        }
    }

    /** Hashes the counts of faults. The sign bit distinguishes them from the timer counts of servers. */
    private long faults(int[] state) {
        return Mix.mix64(Long.MIN_VALUE
                | state[faultsAt + CRASHES]
                | (long) state[faultsAt + DROPS] << 20
                | (long) state[faultsAt + DUPLICATES] << 40);
    }

    private void addFired(int server, int times, long sign) {
        for (int i = 0; i < sums.length; i++) {
            sums[i] += sign * Mix.mix64((long) permutations.get(i).of(server) << 32 | times);
        }
    }

    /** Returns the number of transitions that were not taken because a reported number would have exceeded its bound. */
    long beyond() {
        return beyond;
    }

    MessageTable messages() {
        return messages;
    }

    /** Returns a node's timer by its number. */
    TimerId timer(int number) {
        return nodeStates.timer(number);
    }

    /** Returns the number of states of single nodes. */
    int localStates() {
        return nodeStates.size();
    }

    int symmetries() {
        return permutations.size();
    }

    /** Returns the names of the invariants whose state is part of the state. */
    List<String> pathInvariants() {
        return stateful.stream().map(StatefulInvariant::name).toList();
    }

    /** Returns the names of the invariants that check each state by itself. */
    List<String> stateInvariants() {
        return stateless.names();
    }

    /** Returns the names of the invariants that the search has not exercised. */
    List<String> notExercised() {
        List<String> names = new ArrayList<>(stateless.notExercised());
        stateful.stream()
                .filter(invariant -> !invariant.isExercised())
                .forEach(invariant -> names.add(invariant.name()));
        return names;
    }
}
