package com.example.gossip;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.HistoryCheck;
import dev.orrery.sim.check.Invariant;
import dev.orrery.sim.check.model.Model;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.Reply;
import dev.orrery.sim.node.Server;
import dev.orrery.sim.system.Invocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Members that watch each other's heartbeats, with a custom property of each kind. With the bug, a member never trusts a suspect again. */
public final class Gossip {
    private static final long PERIOD = 200_000_000;
    private static final long SECOND = 1_000_000_000;

    record Heartbeat() implements Message {}

    record Ask() implements Message {}

    record Suspects(long count) implements Message {}

    static final class Member implements Server {
        final Host host;
        final boolean hasBug;
        final Map<NodeId, Long> missed = new TreeMap<>();

        Member(Host host, List<NodeId> servers, boolean hasBug) {
            this.host = host;
            this.hasBug = hasBug;
            servers.stream().filter(other -> !other.equals(host.self())).forEach(other -> missed.put(other, 0L));
        }

        @Override
        public void start() {
            missed.replaceAll((other, count) -> Math.min(3, count + 1));
            missed.keySet().forEach(other -> host.send(other, new Heartbeat()));
            host.after("beat", PERIOD, this::start);
        }

        @Override
        public void receive(NodeId from, Message message) {
            if (hasBug && missed.getOrDefault(from, 0L) == 3) {
                return;
            }
            missed.put(from, 0L);
        }

        @Override
        public void receive(NodeId from, Message request, Reply reply) {
            reply.with(new Suspects(suspects()));
        }

        long suspects() {
            return missed.values().stream().filter(count -> count == 3).count();
        }
    }

    /** No member has a suspect at the end of the run. */
    static class TrustAtTheEnd implements Invariant {
        final Map<NodeId, Member> members = new TreeMap<>();

        @Override
        public String name() {
            return "trust";
        }

        @Override
        public void booted(NodeId node, Process process) {
            if (process instanceof Member member) {
                members.put(node, member);
            }
        }

        @Override
        public @Nullable String ended() {
            return members.values().stream().anyMatch(member -> member.suspects() > 0)
                    ? "a member has a suspect"
                    : null;
        }
    }

    /** No member has a suspect for three seconds. */
    static final class TrustInTime implements Invariant {
        private final Map<NodeId, Long> trusted = new TreeMap<>();
        private LongSupplier now = () -> 0;

        @Override
        public String name() {
            return "trust-in-time";
        }

        @Override
        public void started(LongSupplier now) {
            this.now = now;
        }

        @Override
        public @Nullable String afterEvent(NodeId node, Process process) {
            if (!(process instanceof Member member) || member.suspects() == 0) {
                trusted.put(node, now.getAsLong());
            }
            return now.getAsLong() - trusted.getOrDefault(node, 0L) > 3 * SECOND
                    ? node + " has had a suspect for 3s"
                    : null;
        }
    }

    /** The last response names no suspect. */
    static final class LastResponse implements HistoryCheck {
        @Override
        public String name() {
            return "last-response";
        }

        @Override
        public CheckResult check(History history) {
            return history.operations().stream()
                    .filter(each ->
                            each.outcome() == Operation.Outcome.OK && each.invokedAt() > history.lastAt() - SECOND)
                    .reduce((earlier, later) -> later)
                    .filter(last -> !Long.valueOf(0).equals(last.output()))
                    .map(last -> CheckResult.fail(name(), "the last response names a suspect", List.of(last.index())))
                    .orElse(CheckResult.pass(name(), "no suspect"));
        }
    }

    /** Accepts any response. */
    static final class Anything implements Model<Boolean> {
        @Override
        public Boolean initial() {
            return true;
        }

        @Override
        public Boolean step(Boolean state, Operation operation) {
            return state;
        }
    }

    private static Trial members(Trial trial, boolean hasBug) {
        return trial.servers(3, (host, all) -> new Member(host, all, hasBug));
    }

    /** Adds the members, and an invariant that holds only at the end. */
    public static Trial checkedAtTheEnd(Trial trial, boolean hasBug) {
        return members(trial, hasBug).invariant(TrustAtTheEnd::new);
    }

    /** Adds the members, and an invariant that reads the time. */
    public static Trial checkedInTime(Trial trial, boolean hasBug) {
        return members(trial, hasBug).invariant(TrustInTime::new);
    }

    /** Adds the members, a client, and a check of its history. */
    public static Trial checkedByAClient(Trial trial, boolean hasBug) {
        return members(trial, hasBug)
                .clients(
                        1,
                        (host, all) -> (operation, timeout, done) -> host.request(
                                all.get(0), new Ask(), timeout, done.fromAnswer(answer -> ((Suspects) answer).count())))
                .workload((client, ordinal, random) -> new Invocation("ask", null, null), new Anything())
                .check(new Check.OnHistory("last-response", "The last response names no suspect.", LastResponse::new));
    }

    @SimulationTest(seeds = 3)
    void buggy(Trial trial) {
        checkedAtTheEnd(trial, true).faults("[{pause: n2, at: 1s, for: 1s}]").run();
    }

    @SimulationTest(seeds = 3)
    void hunted(Trial trial) {
        checkedAtTheEnd(trial, false).hunt().run();
    }
}
