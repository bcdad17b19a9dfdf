package dev.orrery.maelstrom;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The state that the servers and clients of a run share. */
final class Surroundings {
    /** All servers and services. The indices of the clients follow theirs. */
    final List<NodeId> peers;

    final Requests requests;

    /** The running servers that have not been initialized yet. As in Maelstrom, the load waits for them. */
    final Set<NodeId> starting = new TreeSet<>();

    private final List<NodeId> servers;
    private final Topology topology;
    private long messages;

    Surroundings(List<NodeId> servers, List<NodeId> peers, Topology topology) {
        this.servers = servers;
        this.peers = peers;
        this.topology = topology;
        requests = new Requests(topology != Topology.NONE);
    }

    boolean isServer(NodeId node) {
        return node.index() < servers.size();
    }

    /** Returns a line as a program reads it, with a unique {@code id}. */
    String numbered(Line line) {
        return "{\"id\":" + messages++ + "," + line.contents().substring(1);
    }

    /** Returns the first messages that a server reads, each after its response to the previous message. */
    List<Line> greeting(NodeId server) {
        ObjectNode init = Line.body("init").put("msg_id", 1).put("node_id", server.name());
        servers.forEach(each -> init.withArray("node_ids").add(each.name()));
        if (topology == Topology.NONE) {
            return List.of(line(server, init));
        }
        ObjectNode told = Line.body("topology").put("msg_id", 2);
        ObjectNode all = told.putObject("topology");
        for (int i = 0; i < servers.size(); i++) {
            ArrayNode neighbours = all.putArray(servers.get(i).name());
            topology.neighbours(i, servers).forEach(each -> neighbours.add(each.name()));
        }
        return List.of(line(server, init), line(server, told));
    }

    private static Line line(NodeId server, ObjectNode body) {
        return Line.of(ProgramServer.STARTER, server.name(), body);
    }
}
