package dev.orrery.sim.fault;

import dev.orrery.sim.check.Counted;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operator of the system: gives commands about its membership, and repeats them until a server acts on them. */
final class Operator {
    private static final String LEADER = "leader";
    static final long RETRY_NANOS = 250_000_000;
    private static final int MAX_ATTEMPTS = 40;

    private final FaultContext context;
    private final List<Command> commands = new ArrayList<>();

    Operator(FaultContext context) {
        this.context = context;
    }

    /** Gives a command now, and repeats it if no server acts on it. */
    Command command(String command, NodeId subject, int fault) {
        Command given = new Command(command, subject, fault);
        commands.add(given);
        given.give();
        return given;
    }

    /** Returns the commands that no server acted on, or that were refused, for people. */
    List<String> failures() {
        return commands.stream().map(Command::failure).filter(Objects::nonNull).toList();
    }

    /** Stops repeating a command. */
    void withdraw(String command, NodeId subject) {
        given(command, subject).forEach(each -> each.isWithdrawn = true);
    }

    boolean wasGiven(String command, NodeId subject) {
        return given(command, subject).findAny().isPresent();
    }

    boolean hasCompleted(String command, NodeId subject) {
        return given(command, subject).anyMatch(each -> each.isHandled && !each.isFinallyRefused);
    }

    private Stream<Command> given(String command, NodeId subject) {
        return commands.stream().filter(each -> each.name.equals(command) && each.subject.equals(subject));
    }

    /** Returns the servers, leaders first. */
    private List<NodeId> servers() {
        List<NodeId> servers = new ArrayList<>(context.roster.servers());
        servers.sort((one, other) -> Boolean.compare(leads(other), leads(one)));
        return servers;
    }

    /** Returns whether a server is the only one with the role {@code leader}. */
    boolean isOnlyLeader(NodeId server) {
        return context.roster.servers().stream().filter(this::leads).toList().equals(List.of(server));
    }

    private boolean leads(NodeId server) {
        return context.simulation.role(server).equals(LEADER);
    }

    /** A command of a fault, and its outcome. */
    final class Command {
        private final String name;
        private final NodeId subject;
        private final int fault;
        private int attempts;
        private int refusals;
        /** The reason of the latest refusal. */
        private @Nullable String reason;

        /** Whether a server has acted on it, if only by a final refusal. */
        private boolean isHandled;

        private boolean isFinallyRefused;
        private boolean wasStarted;
        private boolean isWithdrawn;

        Command(String name, NodeId subject, int fault) {
            this.name = name;
            this.subject = subject;
            this.fault = fault;
        }

        void give() {
            wasStarted = attempts > 0 && isStarted();
            if (context.isHealed() || isWithdrawn) {
                return;
            }
            // A server may refuse a command some time after it was given, and forgets the refusal when the command is
            // repeated.
            if (attempts > 0) {
                countRefusal();
            }
            attempts++;
            isHandled = servers().stream().anyMatch(server -> context.simulation.operate(server, name, subject));
            if (isHandled) {
                isFinallyRefused = countRefusal();
            } else if (attempts < MAX_ATTEMPTS) {
                context.agenda.continueFault(fault, context.simulation.now() + RETRY_NANOS, this::give);
            }
        }

        /** Returns whether the command has had an effect, even if no server has completed it. */
        private boolean isStarted() {
            return wasStarted
                    || servers().stream()
                            .map(context.simulation::process)
                            .anyMatch(process -> process != null && process.hasStarted(name, subject));
        }

        /** Counts the refusal of the latest attempt; returns whether there was one. */
        private boolean countRefusal() {
            String latest = refusal();
            if (latest != null) {
                refusals++;
                reason = latest;
            }
            return latest != null;
        }

        /** Returns the reason why the latest attempt was refused; null if it was not. */
        private @Nullable String refusal() {
            for (NodeId server : servers()) {
                Process process = context.simulation.process(server);
                String why = process == null ? null : process.refusal(name, subject);
                if (why != null) {
                    return why;
                }
            }
            return null;
        }

        /** Returns the problem, for people; null if the command was carried out, or abandoned at the heal. */
        @Nullable
        String failure() {
            String problem = whyNotCarriedOut();
            boolean isPending = !isHandled && refusals == 0 && refusal() == null && attempts < MAX_ATTEMPTS;
            return problem == null || isPending ? null : "f" + fault + ": " + problem;
        }

        /** Returns why the command has not been started or carried out so far; null if it has. */
        @Nullable
        String whyNotCarriedOut() {
            if (isHandled ? !isFinallyRefused : isStarted()) {
                return null;
            }
            String latest = isHandled ? null : refusal();
            int all = refusals + (latest == null ? 0 : 1);
            return all == 0
                    ? "no server acted on " + name + " " + subject
                    : name + " " + subject + " was rejected " + Counted.times(all) + ": "
                            + (latest == null ? reason : latest);
        }
    }
}
