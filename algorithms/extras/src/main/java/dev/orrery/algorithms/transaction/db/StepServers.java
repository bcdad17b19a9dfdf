package dev.orrery.algorithms.transaction.db;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The servers on which a coordinator executes the steps of its transactions: all replicas of a key for a write, and one of them for a read (<i>read
 * one, write all</i>). A write has its lock on all replicas until it is committed there, so each of them is up to date for a reader with a lock.
 */
final class StepServers {
    private final NodeId self;
    private final KeyOwners owners;
    /** Those that have not answered, until something is heard from them. */
    private final Set<NodeId> silent = new TreeSet<>();

    StepServers(NodeId self, KeyOwners owners) {
        this.self = self;
        this.owners = owners;
    }

    List<NodeId> of(List<?> step) {
        if (Procedure.range(step) != null) {
            return ofRange();
        }
        List<NodeId> replicas = owners.replicas(step.get(1));
        if (!Procedure.isRead(step) || replicas.size() == 1) {
            return replicas;
        }
        NodeId first = replicas.stream()
                .filter(server -> !silent.contains(server))
                .findFirst()
                .orElse(replicas.get(0));
        return List.of(replicas.contains(self) ? self : first);
    }

    /** Returns servers that together store all keys. */
    private List<NodeId> ofRange() {
        if (silent.isEmpty() || silent.size() >= owners.replicas()) {
            return owners.all();
        }
        List<NodeId> others = new ArrayList<>(owners.all());
        others.removeAll(silent);
        return others;
    }

    /** Returns a silent server that steps need because they write there; null if there is none. */
    @Nullable
    NodeId missing(List<Object> steps) {
        if (silent.isEmpty()) {
            return null;
        }
        return steps.stream()
                .filter(step -> !Procedure.isRead(step))
                .flatMap(step -> owners.replicas(((List<?>) step).get(1)).stream())
                .filter(silent::contains)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether others store the keys of a server, too. */
    boolean haveReplicas() {
        return owners.replicas() > 1;
    }

    /** Called when a server has not answered repeated messages. */
    void isSilent(NodeId server) {
        silent.add(server);
    }

    /** Called for each message of a server. */
    void answers(NodeId server) {
        if (!silent.isEmpty()) {
            silent.remove(server);
        }
    }

    Set<NodeId> silent() {
        return Collections.unmodifiableSet(silent);
    }
}
