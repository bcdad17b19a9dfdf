package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.restart.RestartGuard;
import dev.orrery.algorithms.transaction.db.DbLog.Entry;
import dev.orrery.algorithms.transaction.db.DbMessage.Elsewhere;
import dev.orrery.algorithms.transaction.db.DbMessage.Run;
import dev.orrery.algorithms.transaction.service.LockServiceClient;
import dev.orrery.algorithms.transaction.service.TransactionLocks;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Process;
import dev.orrery.sim.node.StatePanel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A server of {@code lock-db}, which keeps its promises on its own disk. */
final class DbServer implements Process, TransactionProcess {
    private final Host host;
    private final RestartGuard guard;
    private final DbLog log;
    private final TransactionEngine engine;
    /** Null if the locks are on the servers with the data. */
    private final @Nullable LockServiceClient service;

    private final TokenGuard tokens = new TokenGuard();
    private boolean running;

    /** @param service null if the locks are on the servers with the data */
    DbServer(Host host, NodeId detectorNode, Database database, @Nullable LockServiceClient service) {
        this.host = host;
        guard = new RestartGuard(host);
        this.service = service;
        log = new DbLog(host, database.options().maxRecords(), database.rules());
        engine = service == null
                ? new TransactionEngine(host, log, detectorNode, database, TransactionLocks.NONE, null)
                : new TransactionEngine(host, log, detectorNode, database, service, tokens);
    }

    @Override
    public void start() {
        host.role("recovering");
        log.open(entries -> {
            if (service == null) {
                begin(entries);
            } else {
                service.requestToken(token -> {
                    tokens.begin(token);
                    begin(entries);
                });
            }
        });
    }

    private void begin(List<Entry> entries) {
        running = true;
        host.role("server");
        engine.begin(entries, host.clock().monotonic());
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
            case Run run
            when service != null && !running -> {
                // It may be long until the lock service answers.
                engine.decline(run);
                host.send(from, new Elsewhere(run));
            }
            case DbMessage known -> engine.receive(from, known);
            default -> {
                if (service != null) {
                    service.receive(from, message);
                }
            }
        }
    }

    @Override
    public void describe(StatePanel panel) {
        engine.describe(panel);
    }

    @Override
    public @Nullable TransactionEngine engine() {
        return running ? engine : null;
    }
}
