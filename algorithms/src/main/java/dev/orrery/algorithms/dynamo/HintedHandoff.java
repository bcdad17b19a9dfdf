package dev.orrery.algorithms.dynamo;

import dev.orrery.algorithms.dynamo.ReplicaMessage.Stored;
import dev.orrery.algorithms.dynamo.ReplicaMessage.Write;
import dev.orrery.algorithms.dynamo.store.JournalRecord.HandedOff;
import dev.orrery.algorithms.dynamo.store.JournalRecord.Hinted;
import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.node.Response;
import dev.orrery.sim.node.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Hinted handoff: delivers writes to the owners that did not answer, and then deletes them here (DeCandia et al., §4.6). Hints older than
 * the grace period of tombstones are dropped, since the key may have been deleted and its tombstone removed.
 */
final class HintedHandoff {
    private final Replica replica;
    private final Timer timer;

    HintedHandoff(Replica replica) {
        this.replica = replica;
        this.timer = replica.host.timer("handoff", this::offer);
    }

    void start() {
        timer.set(replica.options.handoff());
    }

    private void offer() {
        timer.set(replica.options.handoff());
        for (SortedMap<String, Hinted> waiting :
                List.copyOf(replica.storage.hints().values())) {
            List<Hinted> hints = new ArrayList<>(waiting.values());
            // An owner that is considered down gets a single hint, to see whether it is back.
            int most = replica.suspects(owner(hints.get(0))) ? 1 : replica.options.batch();
            hints.subList(0, Math.min(most, hints.size())).forEach(this::offer);
        }
    }

    private void offer(Hinted hint) {
        if (replica.hasExpired(hint)) {
            replica.journal.add(new HandedOff(hint.home(), hint.object().key()));
            return;
        }
        NodeId owner = owner(hint);
        Write write = new Write(replica.ownership().epoch(), hint.object(), null);
        replica.host.request(owner, write, replica.options.replicaTimeout(), new Response() {
            @Override
            public void answered(Message answer) {
                boolean same = hint.equals(
                        replica.storage.hint(hint.home(), hint.object().key()));
                if (answer instanceof Stored && same) {
                    replica.journal.add(new HandedOff(hint.home(), hint.object().key()));
                }
            }

            @Override
            public void failed(Failure failure) {
                replica.suspect(owner);
            }
        });
    }

    /** Returns the owner that a hint is for, or the key's first owner if that one no longer owns it. */
    private NodeId owner(Hinted hint) {
        int partition = replica.keyspace().partitionOf(hint.object().key());
        List<NodeId> owners = replica.ownership().latest().owners(partition);
        return owners.contains(hint.home()) ? hint.home() : owners.get(0);
    }
}
