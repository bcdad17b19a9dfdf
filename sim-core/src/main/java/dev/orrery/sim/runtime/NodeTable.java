package dev.orrery.sim.runtime;

import dev.orrery.sim.node.NodeId;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * All nodes of a simulation by index, including those that were removed. The data that each message needs of its sender and
 * receiver has arrays of its own: among ten thousand nodes, the receiver itself is hardly ever in the processor's cache.
 */
public final class NodeTable {
    /** Limit of the network's tables. */
    private static final int MAX_NODES = 1 << 24;

    private Node[] nodes = {};
    private NodeId[] ids = {};
    private int[] incarnations = {};
    private int size;
    /** The number of nodes, including those that are about to join. */
    private int announced;

    private final TreeSet<String> names = new TreeSet<>();

    /** Returns the id for a new node; an {@link IllegalArgumentException} if its name is taken. */
    public NodeId nextId(String name) {
        if (announced == MAX_NODES) {
            throw new IllegalStateException("a simulation has at most " + MAX_NODES + " nodes");
        }
        if (!names.add(name)) {
            throw new IllegalArgumentException("node " + name + " already exists");
        }
        return new NodeId(announced, name);
    }

    /** Returns the id for a node that joins now, which may have been announced. */
    public NodeId joiningId(String name) {
        if (size < announced && !ids[size].name().equals(name)) {
            throw new IllegalStateException(ids[size] + " must join before " + name);
        }
        return size < announced ? ids[size] : nextId(name);
    }

    boolean isAnnounced(NodeId id) {
        return id.index() < announced;
    }

    void announce(NodeId id) {
        if (announced == nodes.length) {
            nodes = Arrays.copyOf(nodes, Math.max(8, 2 * announced));
            ids = Arrays.copyOf(ids, nodes.length);
            incarnations = Arrays.copyOf(incarnations, nodes.length);
        }
        // Messages that are sent before the boot are for the first incarnation.
        incarnations[announced] = 1;
        ids[announced++] = id;
    }

    void add(Node node) {
        incarnations[size] = 0;
        nodes[size++] = node;
    }

    Node at(int index) {
        return nodes[index];
    }

    void forEachRunning(Consumer<Incarnation> visitor) {
        for (int i = 0; i < size; i++) {
            Incarnation running = nodes[i].incarnation;
            if (running != null) {
                visitor.accept(running);
            }
        }
    }

    /** Returns the id of the node with an index. */
    public NodeId id(int index) {
        return ids[index];
    }

    /** Returns the number of a node's present incarnation; while the node is down, a number that no incarnation has. */
    int incarnation(int index) {
        return incarnations[index];
    }

    /** Begins or ends an incarnation. Events scheduled for the one before never happen. */
    int nextIncarnation(int index) {
        return ++incarnations[index];
    }

    /** Returns the node with an id; an {@link IllegalArgumentException} if the id belongs to another simulation. */
    public Node get(NodeId id) {
        return nodes[requireKnown(id).index()];
    }

    /** Returns the same id; throws an {@link IllegalArgumentException} if it belongs to another simulation. */
    // Comparing names reads both objects from memory; nearly always they are the same object.
    @SuppressWarnings("ReferenceEquality")
    NodeId requireKnown(NodeId id) {
        NodeId known = id.index() < announced ? ids[id.index()] : null;
        if (known != id) {
            if (known == null || !known.equals(id)) {
                throw new IllegalArgumentException("this simulation has no node " + id);
            }
            // The caller will probably use this object again, which then needs no comparison.
            ids[id.index()] = id;
        }
        return id;
    }

    /** Visits all nodes by index. */
    public void forEach(Consumer<Node> visitor) {
        for (int index = 0; index < size; index++) {
            visitor.accept(nodes[index]);
        }
    }

    /** Returns the ids of all nodes by index. */
    public List<NodeId> ids() {
        return List.of(Arrays.copyOf(ids, size));
    }

    /** Returns whether a node's machine refuses connections. */
    boolean refuses(NodeId id) {
        return id.index() < size && nodes[id.index()].refuses;
    }
}
