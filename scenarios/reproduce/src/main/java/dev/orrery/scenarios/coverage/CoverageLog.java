package dev.orrery.scenarios.coverage;

import dev.orrery.scenarios.coverage.Coverage.Cell;
import dev.orrery.scenarios.result.SeedCounts;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.MessageReceiver;
import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.Observer;
import dev.orrery.sim.fault.ExecutedFault;
import dev.orrery.sim.history.Operation;
import dev.orrery.sim.network.NetworkConfig;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.PrintedLine;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A log of the things that happened in one run, by name. It observes the run, and reads the rest when the run is over. */
public final class CoverageLog implements Observer {
    private final List<Report> roles = new ArrayList<>();
    private final List<Report> events = new ArrayList<>();
    private final Set<Cell> cells = new HashSet<>();

    /** A role or an event that a node reported, at a virtual time in nanoseconds. An empty role is that of a node that is down. */
    private record Report(NodeId node, String name, long at) {}

    @Override
    public void role(NodeId node, String role, long at) {
        roles.add(new Report(node, role, at));
    }

    @Override
    public void down(NodeId node, long at) {
        roles.add(new Report(node, "", at));
    }

    @Override
    public void note(NodeId node, String event, String field, long value, long at) {
        // The lines of a program's log are not kinds of events: nearly each differs from all others.
        if (!PrintedLine.matches(event)) {
            events.add(new Report(node, event, at));
        }
    }

    /** Adds what is known at the end of the run. */
    public void end(FinishedRun run) {
        roles.stream().filter(role -> !role.name().isEmpty()).forEach(role -> add(Aspect.ROLES, role.name(), ""));
        List<String> kinds = run.effectiveFaults().stream()
                .map(fault -> fault.planned().fault().kind())
                .toList();
        addTargets(run.effectiveFaults(), kinds, run.result().system().clients());
        addEvents(run.effectiveFaults(), kinds);
        addOperations(run.history().operations(), run.result().system().name());
        NetworkConfig network = run.executedScenario().network();
        for (MessageTraffic traffic : run.traffic()) {
            add(Aspect.MESSAGES, traffic.kind(), "sent");
            if (traffic.lost() > 0) {
                add(Aspect.MESSAGES, traffic.kind(), "lost");
                addNetwork("loss", network.loss());
            }
            if (traffic.duplicated() > 0) {
                add(Aspect.MESSAGES, traffic.kind(), "duplicated");
                addNetwork("duplicate", network.duplicate());
            }
        }
        for (MessageReceiver receiver : run.receivers()) {
            add(Aspect.RECEIVED, receiver.kind(), receiver.role());
            if (receiver.late()) {
                add(Aspect.LATE, receiver.kind(), receiver.role());
            }
        }
        run.reached().forEach(situation -> add(Aspect.SITUATIONS, situation, ""));
        run.result().system().options().forEach((option, value) -> add(Aspect.OPTIONS, option, value));
        List<String> changed = run.changedOptions();
        for (String option : changed) {
            changed.forEach(other -> add(Aspect.PAIRS, run.result().system().name() + " " + option, other));
        }
    }

    private void addNetwork(String kind, Probability setting) {
        if (!setting.equals(Probability.NEVER)) {
            add(Aspect.FAULTS, kind, "network");
        }
    }

    /** Adds the role that each node had when a fault hit it. */
    private void addTargets(List<ExecutedFault> faults, List<String> kinds, List<String> clients) {
        Map<NodeId, String> present = new HashMap<>();
        int next = 0;
        for (int i = 0; i < faults.size(); i++) {
            ExecutedFault fault = faults.get(i);
            // A fault comes before the events of its time, such as the end of a process that it kills.
            for (; next < roles.size() && roles.get(next).at() < fault.at(); next++) {
                present.put(roles.get(next).node(), roles.get(next).name());
            }
            String kind = kinds.get(i);
            add(Aspect.FAULTS, kind, "");
            for (NodeId node : fault.nodes()) {
                String role = present.getOrDefault(node, "");
                add(Aspect.FAULTS, kind, !role.isEmpty() ? role : clients.contains(node.name()) ? "client" : "server");
            }
        }
    }

    /** Adds the events, each with the faults that were active then. */
    private void addEvents(List<ExecutedFault> faults, List<String> kinds) {
        Set<String> active = Set.of();
        Set<String> seen = new HashSet<>();
        long next = Long.MIN_VALUE;
        for (Report event : events) {
            if (event.at() >= next) {
                active = new HashSet<>();
                next = Long.MAX_VALUE;
                for (int i = 0; i < faults.size(); i++) {
                    ExecutedFault fault = faults.get(i);
                    long end = fault.activeUntil();
                    if (fault.at() > event.at()) {
                        next = Math.min(next, fault.at());
                    } else if (event.at() < end) {
                        active.add(kinds.get(i));
                        next = Math.min(next, end);
                    }
                }
                seen.clear();
            }
            if (seen.add(event.name())) {
                add(Aspect.EVENTS, event.name(), "");
                active.forEach(kind -> add(Aspect.DURING, kind, event.name()));
            }
        }
    }

    private void addOperations(List<Operation> operations, String system) {
        Map<String, Boolean> succeeded = new HashMap<>();
        for (Operation operation : operations) {
            succeeded.merge(operation.f(), SeedCounts.isSuccess(operation), Boolean::logicalOr);
        }
        succeeded.forEach((f, once) -> {
            add(Aspect.OPERATIONS, f + " of " + system, "");
            if (once) {
                add(Aspect.OPERATIONS, f + " of " + system, "succeeded");
            }
        });
    }

    private void add(Aspect aspect, String name, String with) {
        cells.add(new Cell(aspect, name, with));
    }

    Set<Cell> cells() {
        return cells;
    }
}
