package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.multiraft.GroupChanges;
import dev.orrery.algorithms.multiraft.Groups;
import dev.orrery.algorithms.multiraft.RaftGroups;
import dev.orrery.algorithms.raft.RaftOptions;
import dev.orrery.algorithms.raft.RaftRules;
import dev.orrery.algorithms.raft.RaftServer;
import dev.orrery.algorithms.raft.group.GroupMember;
import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.algorithms.statemachine.EffectListener;
import dev.orrery.algorithms.transaction.RequestId;
import dev.orrery.algorithms.transaction.db.DbMessage.Elsewhere;
import dev.orrery.algorithms.transaction.db.DbMessage.Question;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.algorithms.transaction.service.TransactionLocks;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.StatePanel;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A server of {@code raft-txn}: a member of a Raft group that stores a part of the keys. Only the leader executes transactions, and its records are
 * entries of the group's log. So if it fails, the next leader knows all promises and decisions, and finishes what was prepared.
 */
final class GroupServer implements RaftGroups, TransactionProcess {
    private final Host host;
    private final RestartGuard guard;
    private final Groups groups;
    private final GroupHost groupHost;
    private final BiConsumer<Integer, Boolean> leadership;
    private final RecordStore records;
    private final GroupMember<Term> member;
    private final Map<Integer, RaftServer> rafts;
    private final GroupChanges changes;

    /** By session of a client, the latest request that it was told to send elsewhere. A copy of the message may arrive when this server leads. */
    private final Map<Long, Run> declined = new TreeMap<>();
    /** By client session, the number of the latest request in any term or role. Only the first copy of a request may be executed. */
    private final Map<Long, Long> received = new TreeMap<>();

    /**
     * Creates a server.
     *
     * @param leadership learns when this server begins and ceases to serve as the leader of its group
     */
    GroupServer(
            Host host,
            Groups groups,
            RaftOptions raftOptions,
            Database database,
            BiConsumer<Integer, Boolean> leadership) {
        this.host = host;
        guard = new RestartGuard(host);
        this.groups = groups;
        this.leadership = leadership;
        groupHost = new GroupHost(host, groups, database.options().resendNanos());
        records = new RecordStore(groups.of(host.self()), database.options().maxRecords(), database.rules());
        member = new GroupMember<>(
                host,
                groups.members(host.self()),
                raftOptions,
                new RaftRules(),
                records,
                EffectListener.NONE,
                commands -> {
                    StableLog log = new ReplicatedLog(commands);
                    NodeId detector = groups.members(0).get(0);
                    return new Term(
                            commands.term(),
                            log,
                            new TransactionEngine(groupHost, log, detector, database, TransactionLocks.NONE, null));
                });
        rafts = Collections.singletonMap(groups.on(host.self()).get(0), member.raft());
        changes = new GroupChanges(rafts);
    }

    /** The transactions of the group while this server leads it. */
    private final class Term implements GroupMember.Service {
        private final long number;
        private final StableLog log;
        private final TransactionEngine engine;
        private boolean isServing;

        Term(long number, StableLog log, TransactionEngine engine) {
            this.number = number;
            this.log = log;
            this.engine = engine;
        }

        /** Begins to serve when a command of this term is applied, since all records of earlier leaders are applied then too. */
        @Override
        public void begin() {
            log.sync(() -> {
                isServing = true;
                rafts.keySet().forEach(group -> leadership.accept(group, true));
                declined.values().forEach(engine::decline);
                engine.begin(records.entries(), number);
            });
        }

        @Override
        public void end() {
            isServing = false;
            engine.end();
            rafts.keySet().forEach(group -> leadership.accept(group, false));
        }
    }

    @Override
    public void start() {
        member.raft().start();
    }

    @Override
    public void receive(NodeId from, Message message) {
        guard.receive(from, message);
        if (message instanceof Run run) {
            guard.admit(from, run.sentAt(), () -> handle(from, run));
        } else {
            handle(from, message);
        }
    }

    private void handle(NodeId from, Message message) {
        switch (message) {
            case Elsewhere elsewhere -> groupHost.sendElsewhere(from, elsewhere.message());
            case DbMessage transaction -> {
                TransactionEngine engine = engine();
                if (engine == null) {
                    host.send(from, new Elsewhere(returned(transaction)));
                    return;
                }
                groupHost.leads(from);
                if (!(transaction instanceof Run run) || recordIfNew(run.request())) {
                    engine.receive(groups.of(from), transaction);
                }
            }
            default -> member.raft().receive(from, message);
        }
    }

    /**
     * Returns what a sender can send elsewhere: its message, or the request that it asks about if that was not executed here. If a request may have
     * been executed, only the question about it.
     */
    private DbMessage returned(DbMessage message) {
        return switch (message) {
            case Run run -> {
                if (!recordIfNew(run.request())) {
                    yield returned(new Question(run.request()));
                }
                declined.put(run.request().session(), run);
                yield run;
            }
            case Question question -> {
                Run latest = declined.get(question.request().session());
                yield latest != null && latest.request().equals(question.request()) ? latest : question;
            }
            default -> message;
        };
    }

    private boolean recordIfNew(RequestId request) {
        boolean isNew = request.number() > received.getOrDefault(request.session(), 0L);
        received.merge(request.session(), request.number(), Math::max);
        return isNew;
    }

    @Override
    public void describe(StatePanel panel) {
        member.raft().describe(panel);
        TransactionEngine engine = engine();
        if (engine != null) {
            engine.describe(panel);
        }
    }

    @Override
    public Map<Integer, RaftServer> rafts() {
        return rafts;
    }

    @Override
    public GroupChanges changes() {
        return changes;
    }

    @Override
    public @Nullable TransactionEngine engine() {
        Term term = member.service();
        return term != null && term.isServing ? term.engine : null;
    }
}
