package dev.orrery.algorithms.copy;

import dev.orrery.algorithms.copy.CopyMessage.Started;
import dev.orrery.algorithms.copy.CopyMessage.View;
import dev.orrery.sim.node.Host;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A failover that {@link Monitor}s decide. The server takes the role that they assign, and may run a monitor on its own machine. */
final class Monitored implements Failover {
    /**
     * The time for which a replaced primary keeps its role after the monitors reach it again, in nanoseconds. Sentinel waits 8 s in case its own
     * configuration is out of date, and then acts at its next INFO request.
     */
    private static final long RECONFIGURATION = 10_000_000_000L;

    private final CopyServer server;
    private final Host host;
    private final List<NodeId> monitors;
    private final @Nullable Monitor local;
    private final Timer reconfiguration;

    /** The latest view of any monitor. */
    private @Nullable View latest;

    Monitored(CopyServer server, List<NodeId> monitors) {
        this.server = server;
        this.host = server.host;
        this.monitors = monitors;
        this.local =
                monitors.contains(host.self()) ? new Monitor(host, server.servers, monitors, server.options) : null;
        this.reconfiguration = host.timer("reconfiguration", this::followLatest);
    }

    @Override
    public void start(CopyLog log) {
        if (local != null) {
            local.start();
        }
        // The local monitor may have missed a failover. Its first ping comes later than the responses of the others.
        monitors.stream()
                .filter(monitor -> !monitor.equals(host.self()))
                .forEach(monitor -> host.send(monitor, new Started()));
    }

    @Override
    public void receive(NodeId from, Message message, CopyLog log) {
        if (local != null) {
            local.receive(from, message);
        }
        if (message instanceof View view) {
            if (view.term() >= Math.max(server.term(), latest == null ? 0 : latest.term())) {
                latest = view;
                obey(view, log);
            }
            // Redis responds to a ping with an error while it cannot save, which Sentinel counts as no response.
            if (!server.cannotSave) {
                host.send(from, server.position(log));
            }
        }
    }

    private void obey(View view, CopyLog log) {
        if (view.primary().equals(host.self())) {
            reconfiguration.cancel();
            if (!server.isPrimary() || view.term() > server.term()) {
                server.appoint(view.term(), log, List.of());
            }
        } else if (!server.isPrimary() && view.term() > server.term()) {
            followLatest();
        } else if (server.isPrimary() && !reconfiguration.isSet()) {
            reconfiguration.set(RECONFIGURATION);
        }
    }

    private void followLatest() {
        if (latest != null) {
            server.follow(latest.term(), latest.primary());
        }
    }

    @Override
    public void handOver() {
        server.replicas.mostAdvanced().ifPresent(next -> {
            View view = new View(server.term() + 1, next, false);
            server.others.forEach(other -> host.send(other, view));
            monitors.forEach(monitor -> host.send(monitor, view));
        });
    }

    @Override
    public boolean yields() {
        return false;
    }
}
