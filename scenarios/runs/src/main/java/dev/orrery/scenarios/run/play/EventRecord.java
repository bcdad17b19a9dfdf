package dev.orrery.scenarios.run.play;

import dev.orrery.sim.MessageTraffic;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.network.Delivery;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The events and messages of a finished run.
 *
 * @param chains the number of causal chains, if the schedule counts them
 * @param unsent the deliveries of the scenario whose messages no node sent
 * @param amongServers the number of messages between servers
 * @param amongServices the same, including the system's services
 */
public record EventRecord(
        long count,
        long digest,
        List<Long> checkpoints,
        long chains,
        List<MessageTraffic> traffic,
        List<Delivery> unsent,
        long amongServers,
        long amongServices) {
    static EventRecord of(RunSetup setup) {
        Simulation simulation = setup.simulation();
        List<String> servers =
                setup.scenario().system().servers().stream().map(NodeId::name).toList();
        List<String> withServices = new ArrayList<>(servers);
        withServices.addAll(setup.cluster().services().keySet());
        return new EventRecord(
                simulation.digest().events(),
                simulation.digest().value(),
                simulation.digest().checkpoints(),
                simulation.chains(),
                simulation.traffic(),
                simulation.unsentDeliveries(),
                simulation.messagesAmong(servers),
                simulation.messagesAmong(withServices));
    }
}
