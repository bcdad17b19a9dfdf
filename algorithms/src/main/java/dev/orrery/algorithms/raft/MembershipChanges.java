package dev.orrery.algorithms.raft;

import dev.orrery.algorithms.raft.RaftOptions.MembershipOptions;
import dev.orrery.sim.node.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's execution of an administrator's membership changes (§6; dissertation ch. 4). New servers learn the log first; then
 * servers gain or lose their votes, one at a time or all at once through a joint configuration. The next change starts when the
 * previous one is committed.
 *
 * <p>Requests are lost with the leader, so an administrator repeats them until they are done. Changes that a leader has started are
 * in the log, and its successor completes them.
 */
final class MembershipChanges {
    private final RaftServer server;
    private final Followers followers;
    private final Consumer<Configuration> append;
    private final Consumer<NodeId> contact;
    private final Runnable resign;
    private final Map<NodeId, CatchUp> joining = new TreeMap<>();
    private final TreeSet<NodeId> leaving = new TreeSet<>();
    /** The reasons of the latest refusals, until a request is repeated. */
    private final Map<NodeId, String> refusals = new TreeMap<>();
    /** The future members that were sent a heartbeat, with its time in nanoseconds by the leader's monotonic clock. */
    private final Map<NodeId, Long> contacted = new TreeMap<>();
    /** The future members that have answered. */
    private final TreeSet<NodeId> answering = new TreeSet<>();
    /** The latest configuration that is known to be committed. */
    private Configuration settled;
    /** Whether a request or a change is pending. */
    private boolean active;

    /**
     * @param append appends a configuration to the log, which puts it in force
     * @param contact sends a heartbeat to a server that is not a member
     * @param resign called when the leader has lost its own vote
     */
    MembershipChanges(
            RaftServer server,
            Followers followers,
            Consumer<Configuration> append,
            Consumer<NodeId> contact,
            Runnable resign) {
        this.server = server;
        this.followers = followers;
        this.append = append;
        this.contact = contact;
        this.resign = resign;
        settled = server.membership().at(server.commitIndex());
        // A new leader completes the changes that earlier leaders have started (§6).
        active = !server.bugs().abandonsChanges()
                && (settled.isJoint()
                        || !settled.isVoter(server.self())
                        || server.membership().currentIndex() > server.commitIndex());
    }

    /**
     * Requests a vote for a server.
     *
     * @return whether it has one
     */
    boolean add(NodeId newcomer) {
        leaving.remove(newcomer);
        refusals.remove(newcomer);
        if (isSettled() && settled.voters().contains(newcomer)) {
            joining.remove(newcomer);
            return true;
        }
        if (!joining.containsKey(newcomer)) {
            boolean learns = server.options().membership().learners();
            joining.put(
                    newcomer,
                    new CatchUp(learns, server.log().lastIndex(), server.clock().monotonic()));
            active = true;
        }
        return false;
    }

    /**
     * Requests the removal of a server.
     *
     * @return whether it is removed, or its removal is refused because it is the last server
     */
    boolean remove(NodeId member) {
        joining.remove(member);
        refusals.remove(member);
        if (isSettled() && !settled.contains(member)) {
            leaving.remove(member);
            return true;
        }
        if (isSettled() && settled.voters().equals(List.of(member)) && joining.isEmpty()) {
            refused(member, "it is the last server");
            return true;
        }
        active |= leaving.add(member);
        return false;
    }

    /** Returns the reason why the latest request to add or remove a server was refused, or null. */
    @Nullable
    String refusal(NodeId node) {
        return refusals.get(node);
    }

    /** Records an answer from a server that is not a member. */
    void heard(NodeId nonMember) {
        if (contacted.containsKey(nonMember) && answering.add(nonMember)) {
            proceed();
        }
    }

    private boolean isSettled() {
        return !settled.isJoint() && server.membership().current().equals(settled);
    }

    /** Starts the next change that is possible, if any. */
    void proceed() {
        if (!active || server.membership().currentIndex() > server.commitIndex()) {
            return;
        }
        settle(server.membership().current());
        long committedTerm = server.log().term(server.commitIndex());
        if (!settled.isVoter(server.self()) && committedTerm == server.currentTerm()) {
            // The leader has committed its own removal (dissertation §4.2.2), or was elected as a learner.
            resign.run();
            return;
        }
        if (!server.rules().mayChangeMembership(committedTerm, server.currentTerm())) {
            return;
        }
        Configuration next = settled.isJoint() ? settled.leavingJoint() : next();
        if (next == null) {
            active = !joining.isEmpty() || !leaving.isEmpty();
        } else {
            if (next.isJoint()) {
                server.note("joint-entered", "configuration", next.version());
            }
            append.accept(next);
        }
    }

    /** Records a committed configuration, and reports the differences to the previous one. */
    private void settle(Configuration committed) {
        if (committed.equals(settled)) {
            return;
        }
        noteAdditional("learner-added", committed.learners(), settled.learners());
        if (!committed.isJoint()) {
            List<NodeId> before = settled.isJoint() ? settled.outgoing() : settled.voters();
            noteAdditional("member-added", committed.voters(), before);
            noteAdditional("member-removed", before, committed.voters());
            if (settled.isJoint()) {
                server.note("joint-left", "configuration", committed.version());
            }
            committed.voters().forEach(joining::remove);
            leaving.removeIf(member -> !committed.contains(member));
        }
        settled = committed;
    }

    /** Reports an event for each node that is not among the others. */
    private void noteAdditional(String event, List<NodeId> nodes, List<NodeId> others) {
        for (NodeId node : nodes) {
            if (!others.contains(node)) {
                server.note(event, "node", node.index());
            }
        }
    }

    /** Returns the next configuration on the way to the requested one, or null if none is possible now. */
    private @Nullable Configuration next() {
        List<NodeId> newcomers = joining.keySet().stream()
                .filter(node -> !settled.contains(node))
                .toList();
        if (!newcomers.isEmpty() && server.options().membership().learners()) {
            return settled.teaching(newcomers);
        }
        checkLearners();
        return server.options().membership().mode() == MembershipOptions.ChangeMode.JOINT ? allAtOnce() : one();
    }

    /** Measures the learners' progress, and gives up those that do not keep up. The administrator may request them again. */
    private void checkLearners() {
        long now = server.clock().monotonic();
        long timeout = server.options().electionTimeout().min();
        for (NodeId learner : List.copyOf(joining.keySet())) {
            Progress progress = followers.progress(learner);
            CatchUp rounds = joining.get(learner);
            if (progress == null || rounds == null) {
                continue;
            }
            rounds.matched(progress.matchIndex(), server.log().lastIndex(), now, timeout);
            if (rounds.isHopeless(now, timeout)) {
                joining.remove(learner);
                server.note("catch-up-aborted", "node", learner.index());
            }
        }
    }

    /** Returns a joint configuration for all requested changes (§6), or null. */
    private @Nullable Configuration allAtOnce() {
        boolean wanted = !joining.isEmpty() || !leaving.isEmpty();
        if (!wanted || !joining.values().stream().allMatch(CatchUp::isDone)) {
            return null;
        }
        return isSafe(joining.keySet(), leaving)
                ? settled.joint(joining.keySet(), leaving)
                : refuse(List.copyOf(joining.keySet()), List.copyOf(leaving));
    }

    /** Returns a configuration with one server changed, so that old and new majorities overlap (dissertation §4.1), or null. */
    private @Nullable Configuration one() {
        for (Map.Entry<NodeId, CatchUp> learner : joining.entrySet()) {
            if (learner.getValue().isDone()) {
                NodeId node = learner.getKey();
                return isSafe(List.of(node), List.of()) ? settled.promoting(node) : refuse(List.of(node), List.of());
            }
        }
        if (leaving.isEmpty()) {
            return null;
        }
        NodeId member = leaving.first();
        return isSafe(List.of(), List.of(member)) ? settled.removing(member) : refuse(List.of(), List.of(member));
    }

    /** Whether the leader currently reaches a majority of the future voters. */
    private boolean isSafe(Collection<NodeId> votingSoon, Collection<NodeId> goneSoon) {
        Set<NodeId> voters = votersAfter(votingSoon, goneSoon);
        return !voters.isEmpty() && reachable(voters) >= Configuration.majority(voters.size());
    }

    private Set<NodeId> votersAfter(Collection<NodeId> votingSoon, Collection<NodeId> goneSoon) {
        Set<NodeId> voters = new TreeSet<>(settled.voters());
        voters.addAll(votingSoon);
        voters.removeAll(goneSoon);
        return voters;
    }

    private long reachable(Set<NodeId> voters) {
        return voters.stream().filter(this::isReachable).count();
    }

    private boolean isReachable(NodeId node) {
        Progress progress = followers.progress(node);
        return node.equals(server.self()) || (progress == null ? answering.contains(node) : progress.isReachable());
    }

    /** Refuses a change that would leave the cluster without a reachable majority. The administrator may request it again later. */
    private @Nullable Configuration refuse(List<NodeId> newcomers, List<NodeId> members) {
        if (mayStillAnswer(newcomers)) {
            return null;
        }
        Set<NodeId> voters = votersAfter(newcomers, members);
        String why = voters.isEmpty()
                ? "no server would be left"
                : "the new voters would be " + voters + ", of which " + server.self() + " can reach "
                        + reachable(voters) + ", but " + Configuration.majority(voters.size()) + " are needed";
        for (NodeId node : newcomers) {
            joining.remove(node);
            contacted.remove(node);
            refused(node, why);
        }
        for (NodeId node : members) {
            leaving.remove(node);
            refused(node, why);
        }
        return null;
    }

    /**
     * Whether new servers still have time to answer. Those that were not learners have received no message from the leader yet, so
     * they are sent a heartbeat first to find out whether they run.
     */
    private boolean mayStillAnswer(List<NodeId> newcomers) {
        long now = server.clock().monotonic();
        long timeout = server.options().electionTimeout().max();
        boolean waits = false;
        for (NodeId node : newcomers) {
            if (followers.progress(node) == null && !answering.contains(node)) {
                Long since = contacted.putIfAbsent(node, now);
                if (since == null) {
                    contact.accept(node);
                }
                waits |= since == null || now - since < timeout;
            }
        }
        return waits;
    }

    private void refused(NodeId node, String why) {
        refusals.put(node, why);
        server.note("change-refused", "node", node.index());
    }

    /**
     * The catch-up of a learner before it gets a vote, so that the cluster does not have to wait for it (dissertation §4.2.1). In
     * each round, it receives the entries that the log had when the round started. If the learner keeps up, rounds get shorter; once
     * one takes less than an election timeout, the learner is close enough.
     */
    private static final class CatchUp {
        private static final int MAX_ROUNDS = 10;

        private int round = 1;
        private long lastOfRound;
        private long roundBegan;
        private boolean done;

        /**
         * Starts the first round.
         *
         * @param learns false if the server gets its vote without catching up
         */
        CatchUp(boolean learns, long lastIndex, long now) {
            done = !learns;
            lastOfRound = lastIndex;
            roundBegan = now;
        }

        /** Records the learner's match index. */
        void matched(long matchIndex, long lastIndex, long now, long electionTimeout) {
            if (done || matchIndex < lastOfRound) {
                return;
            }
            done = now - roundBegan < electionTimeout;
            round++;
            lastOfRound = lastIndex;
            roundBegan = now;
        }

        boolean isDone() {
            return done;
        }

        /** Whether the learner does not keep up: ten rounds were not enough, or one has taken ten election timeouts. */
        boolean isHopeless(long now, long electionTimeout) {
            return !done && (round > MAX_ROUNDS || now - roundBegan >= MAX_ROUNDS * electionTimeout);
        }
    }
}
