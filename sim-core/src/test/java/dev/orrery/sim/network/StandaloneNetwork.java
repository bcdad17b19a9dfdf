package dev.orrery.sim.network;

import dev.orrery.sim.node.Message;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.Distribution;
import dev.orrery.sim.random.Probability;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A network without a simulation, with a clock that the test moves and a log of the fate of each message. */
final class StandaloneNetwork implements NetworkListener {
    static final NodeId N1 = new NodeId(0, "n1");
    static final NodeId N2 = new NodeId(1, "n2");
    static final NodeId N3 = new NodeId(2, "n3");
    static final LinkSet N1_TO_N2 = (from, to) -> from.equals(N1) && to.equals(N2);

    /** A message with a number to tell it from others. */
    record Ping(int number) implements Message {}

    /** The fate of each message, such as {@code 3 arrives at 1000}, in the order of decisions. */
    final List<String> log = new ArrayList<>();

    final Network network;
    private final TreeMap<Long, List<Runnable>> due = new TreeMap<>();
    private long now;

    StandaloneNetwork(NetworkConfig config) {
        network = new Network(config, 99, this);
    }

    /** Creates a reliable network with a latency. */
    static StandaloneNetwork of(Distribution latency) {
        return new StandaloneNetwork(new NetworkConfig(latency, Probability.NEVER, Probability.NEVER));
    }

    StandaloneNetwork send(NodeId from, NodeId to, int number) {
        network.send(new Envelope(from, to, new Ping(number), 0, number));
        return this;
    }

    /** Sends 1,000 messages from n1 to n2, numbered from 0. */
    StandaloneNetwork sendMany() {
        return sendMany(N1, N2);
    }

    /** Sends 1,000 messages, numbered from 0. */
    StandaloneNetwork sendMany(NodeId from, NodeId to) {
        for (int i = 0; i < 1_000; i++) {
            send(from, to, i);
        }
        return this;
    }

    /** Runs all events up to a time. */
    StandaloneNetwork until(long time) {
        while (!due.isEmpty() && due.firstKey() <= time) {
            Map.Entry<Long, List<Runnable>> first = due.pollFirstEntry();
            now = first.getKey();
            first.getValue().forEach(Runnable::run);
        }
        now = time;
        return this;
    }

    int count(String part) {
        return (int) log.stream().filter(line -> line.contains(part)).count();
    }

    @Override
    public void schedule(Envelope envelope, long identity, long delay) {
        Message message = envelope.message();
        String content = message.equals(new Ping((int) envelope.sendOrder())) ? "" : " as " + message;
        log.add(envelope.sendOrder() + " arrives at " + (now + delay) + content);
    }

    @Override
    public void scheduleDuplicate(Envelope envelope, long identity, long delay) {
        log.add(envelope.sendOrder() + " arrives again at " + (now + delay));
    }

    @Override
    public void scheduleDamaged(Envelope envelope, long identity, long delay, String condition) {
        log.add(envelope.sendOrder() + " is discarded at " + (now + delay) + ": " + condition);
    }

    @Override
    public void lost(Envelope envelope, DropReason reason, String condition) {
        log.add(envelope.sendOrder() + " is lost: " + reason.text(condition));
    }

    @Override
    public void refused(Envelope envelope, long identity, String condition) {
        log.add(envelope.sendOrder() + " is refused: " + condition);
    }

    @Override
    public void runLater(long delay, Runnable action) {
        due.computeIfAbsent(now + delay, time -> new ArrayList<>()).add(action);
    }
}
