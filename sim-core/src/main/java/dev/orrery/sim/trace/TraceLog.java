package dev.orrery.sim.trace;

import dev.orrery.sim.history.UrlSecrets;
import dev.orrery.sim.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of a run in memory, in chunks of arrays with five numbers and an object per event.
 *
 * <p>Ids begin at 1 and have no gaps. When all chunks are full, the oldest one is removed. Its events are forgotten, or given to the
 * listener as a log of their own, which nothing changes any more.
 */
final class TraceLog {
    private static final int CHUNK_BITS = 10;
    private static final int EVENTS_PER_CHUNK = 1 << CHUNK_BITS;
    private static final int INDEX_BITS = 28;
    private static final int INDEX_MASK = (1 << INDEX_BITS) - 1;

    /** Stands for no node, which the file omits. */
    static final int NO_NODE = -1;

    private final int maxChunks;
    private final List<Chunk> chunks = new ArrayList<>();
    private final List<NodeId> nodes;
    private List<NodeId> copiedNodes = List.of();
    private @Nullable Consumer<TraceLog> listener;

    /** Receives the id of each new event. */
    LongConsumer follower = id -> {};

    /** The arrays of the newest chunk. */
    private long[] numbers = {};

    private long[] steps = {};

    private @Nullable Object[] objects = {};
    private int used = EVENTS_PER_CHUNK;
    private long next = 1;
    private long first = 1;

    /** The step to which the next event belongs. */
    LongSupplier currentStep = () -> 0;

    /** Whether lines contain the numbers of steps, and the events of disks are recorded. */
    boolean hasSteps;

    /** Hides the secrets in the keys and the messages of events, which are kept as the system used them. */
    UnaryOperator<String> filter = UrlSecrets::hide;

    /**
     * Creates an empty log.
     *
     * @param limit minimum number of latest events that it keeps, at least 1
     */
    TraceLog(int limit) {
        maxChunks = ((limit - 1) >>> CHUNK_BITS) + 2;
        nodes = new ArrayList<>();
    }

    /** Creates a log of the events in one full chunk. */
    private TraceLog(Chunk chunk, long first, List<NodeId> nodes, TraceLog whole) {
        hasSteps = whole.hasSteps;
        filter = whole.filter;
        maxChunks = 1;
        chunks.add(chunk);
        this.nodes = nodes;
        this.first = first;
        this.next = first + EVENTS_PER_CHUNK;
    }

    /** The numbers of event e of a chunk are at 4e (time), 4e + 1 (kind, node, peer), 4e + 2 (cause) and 4e + 3. */
    private static final class Chunk {
        final long[] numbers = new long[4 * EVENTS_PER_CHUNK];
        final long[] steps = new long[EVENTS_PER_CHUNK];
        final @Nullable Object[] objects = new @Nullable Object[EVENTS_PER_CHUNK];
    }

    /** Sets the receiver of events that are removed from memory. */
    void whenRemoved(Consumer<TraceLog> receiver) {
        listener = receiver;
    }

    /** Adds a node. Nodes must be added in the order of their indices. */
    void joined(NodeId node) {
        nodes.add(node);
    }

    /** Returns the node with an index. */
    NodeId nodeAt(int index) {
        return nodes.get(index);
    }

    /** Appends an event and returns its id. */
    long append(long time, TraceKind kind, int node, int peer, long cause, long number, @Nullable Object object) {
        if (used == EVENTS_PER_CHUNK) {
            open();
        }
        int at = used << 2;
        numbers[at] = time;
        numbers[at + 1] = (long) kind.code() << (2 * INDEX_BITS) | (long) (node + 1) << INDEX_BITS | (peer + 1);
        numbers[at + 2] = cause;
        numbers[at + 3] = number;
        steps[used] = currentStep.getAsLong();
        objects[used++] = object;
        follower.accept(next++);
        return next - 1;
    }

    private void open() {
        int place = (int) (((next - 1) >>> CHUNK_BITS) % maxChunks);
        if (place == chunks.size()) {
            chunks.add(new Chunk());
        } else {
            if (listener != null) {
                listener.accept(new TraceLog(chunks.get(place), first, presentNodes(), this));
                chunks.set(place, new Chunk());
            }
            first += EVENTS_PER_CHUNK;
        }
        Chunk chunk = chunks.get(place);
        numbers = chunk.numbers;
        steps = chunk.steps;
        objects = chunk.objects;
        used = 0;
    }

    /** Returns a list of the nodes that does not grow. */
    private List<NodeId> presentNodes() {
        if (copiedNodes.size() < nodes.size()) {
            copiedNodes = List.copyOf(nodes);
        }
        return copiedNodes;
    }

    /** Returns the id of the oldest event in memory; {@link #next} if there is none. */
    long first() {
        return first;
    }

    /** Returns the id of the next event. */
    long next() {
        return next;
    }

    /** Returns whether an event is in memory. */
    boolean has(long id) {
        return id >= first && id < next;
    }

    long time(long id) {
        return number(id, 0);
    }

    TraceKind kind(long id) {
        return TraceKind.of((int) (number(id, 1) >>> (2 * INDEX_BITS)));
    }

    int node(long id) {
        return ((int) (number(id, 1) >>> INDEX_BITS) & INDEX_MASK) - 1;
    }

    int peer(long id) {
        return ((int) number(id, 1) & INDEX_MASK) - 1;
    }

    long step(long id) {
        return chunk(id).steps[(int) (id - 1) & (EVENTS_PER_CHUNK - 1)];
    }

    /** Assigns the latest event to a step that has already ended. */
    void moveLatestTo(long step) {
        steps[used - 1] = step;
    }

    long cause(long id) {
        return number(id, 2);
    }

    long number(long id) {
        return number(id, 3);
    }

    @Nullable
    Object object(long id) {
        return chunk(id).objects[(int) (id - 1) & (EVENTS_PER_CHUNK - 1)];
    }

    private long number(long id, int column) {
        return chunk(id).numbers[(((int) (id - 1) & (EVENTS_PER_CHUNK - 1)) << 2) + column];
    }

    private Chunk chunk(long id) {
        return chunks.get((int) (((id - 1) >>> CHUNK_BITS) % maxChunks));
    }
}
