package dev.orrery.algorithms.paxos.synod;

import dev.orrery.algorithms.paxos.PaxosMutants;
import dev.orrery.algorithms.paxos.check.PaxosChecks;
import dev.orrery.sim.check.Check;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.system.Cluster;
import dev.orrery.sim.system.Option;
import dev.orrery.sim.system.Option.AnyDuration;
import dev.orrery.sim.system.Options;
import dev.orrery.sim.system.SystemHooks;
import dev.orrery.sim.system.SystemProvider;
import dev.orrery.sim.time.DurationRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system {@code paxos-synod}: single-decree Paxos, which chooses one value. */
public final class PaxosSynod implements SystemProvider, SystemHooks {
    private static final Option<Long> PROPOSERS = Option.count(
            "proposers",
            2,
            1,
            100,
            "Number of servers, starting with n1, that are proposers and learners. The others are acceptors.");
    private static final Option<DurationRange> TIMEOUT = Option.range(
                    "propose-timeout",
                    "100ms..300ms",
                    "Time after which a proposer retries with a higher number, chosen at random each time.")
            .varied(AnyDuration.SAFE);
    private static final Option<Long> CLIENT_RETRY = Option.duration(
                    "client-retry",
                    "500ms",
                    "Time that a client waits for a response before it retries on another proposer.")
            .varied(AnyDuration.SAFE);
    private static final Option<String> MUTANT = PaxosMutants.ALL.option();

    @Override
    public String name() {
        return "paxos-synod";
    }

    @Override
    public String description() {
        return "Single-decree Paxos (Lamport, Paxos Made Simple, 2001, §2): proposers, acceptors and learners agree on one"
                + " value. Clients propose values and receive the chosen one.";
    }

    @Override
    public List<Option<?>> options() {
        return List.of(PROPOSERS, TIMEOUT, CLIENT_RETRY, MUTANT);
    }

    @Override
    public List<String> operations() {
        return List.of(Consensus.PROPOSE);
    }

    @Override
    public List<String> roles() {
        return List.of("recovering", "proposer", "acceptor", "halted");
    }

    @Override
    public List<EventType> events() {
        return List.of(
                new EventType("prepare", "round", "A proposer starts phase 1 with a number of this round."),
                new EventType("proposal-issued", "round", "A majority has promised, and the proposer starts phase 2."),
                new EventType("value-chosen", "round", "A learner knows that a value was chosen."),
                new EventType("disk-failed", "", "A read or sync failed; the server retries."),
                new EventType(
                        "log-damaged",
                        "record",
                        "A server halts because synced records are missing, starting with" + " this one."));
    }

    @Override
    public boolean reports(String metric, Options options) {
        return false;
    }

    @Override
    public List<Check> checks() {
        return PaxosChecks.all();
    }

    @Override
    public Cluster cluster(List<NodeId> servers, Options options) {
        return new SynodCluster(
                SynodCluster.layout(servers, options.get(PROPOSERS).intValue()),
                options.get(TIMEOUT),
                options.get(CLIENT_RETRY),
                PaxosMutants.ALL.rules(options.get(MUTANT)));
    }

    @Override
    public @Nullable String validate(int servers, Options options) {
        return servers < 2 ? "paxos-synod needs at least two servers: a proposer and an acceptor" : null;
    }
}
