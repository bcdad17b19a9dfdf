package dev.orrery.scenarios.shrink;

import dev.orrery.sim.Observer;
import dev.orrery.sim.Simulation;
import dev.orrery.sim.network.Delivery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The messages of one run, with their outcomes and the times at which they were sent. */
final class SentMessages implements Observer {
    private final List<Sent> all = new ArrayList<>();

    /** A message that was sent at a virtual time in nanoseconds. */
    private record Sent(long at, Delivery delivery) {}

    @Override
    public void enters(Simulation simulation) {
        simulation.onDeliveries(delivery -> all.add(new Sent(simulation.now(), delivery)));
    }

    /** Returns the outcomes from a virtual time in nanoseconds on, in the order of the run. */
    Stream<Delivery> since(long time) {
        return all.stream().filter(sent -> sent.at() >= time).map(Sent::delivery);
    }

    /**
     * Returns a delivery of another run with the number of the message that this run sent closest to the same time. Without this, operations
     * and faults would stay in a case only because their messages are counted.
     */
    Delivery renumbered(Delivery pinned, SentMessages other) {
        return other.like(pinned)
                .filter(sent -> sent.delivery().number() == pinned.number())
                .findFirst()
                .flatMap(then -> like(pinned)
                        .min(Comparator.<Sent>comparingLong(sent -> Math.abs(sent.at() - then.at()))
                                .thenComparingInt(
                                        sent -> Math.abs(sent.delivery().number() - pinned.number()))))
                .map(sent -> pinned.withNumber(sent.delivery().number()))
                .orElse(pinned);
    }

    private Stream<Sent> like(Delivery wanted) {
        return all.stream()
                .filter(sent -> sent.delivery().kind().equals(wanted.kind())
                        && sent.delivery().from().equals(wanted.from())
                        && sent.delivery().to().equals(wanted.to()));
    }
}
