package dev.orrery.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventLoopTest {
    private final EventLoop loop = new EventLoop(new TimeOrder());
    private final List<Object> happened = new ArrayList<>();

    @Test
    void queueAgreesWithASortedSetWhileItGrowsAndShrinks() {
        RandomStream random = new RandomStream(1);
        TimeOrder queue = new TimeOrder();
        TreeSet<Event> expected = new TreeSet<>();
        for (int step = 0; step < 10_000; step++) {
            if (expected.isEmpty() || random.below(10_000) > step + 1_000) {
                Event event = new Event(random.below(50), step, EventKind.TIMER, 0, 0, 0, step);
                queue.schedule(event);
                expected.add(event);
            } else {
                queue.take(expected.pollFirst());
            }
            assertEquals(expected.isEmpty() ? null : expected.first(), queue.next(Long.MAX_VALUE), "seed 1");
        }
    }

    private void schedule(long at, Object name) {
        loop.schedule(at, EventKind.TIMER, 0, 0, 0, name);
    }

    private RunEnd run(long end) {
        return loop.run(event -> happened.add(event.payload()), end, () -> true);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void eventsHappenInTheOrderOfAStableSortByTime(long seed) {
        RandomStream random = new RandomStream(seed);
        List<Long> times = new ArrayList<>();
        for (long end = 0; end < 2_000; end++) {
            for (long more = random.below(8); more > 0; more--) {
                long at = loop.now() + random.below(50);
                schedule(at, times.size());
                times.add(at);
            }
            run(end);
        }
        run(Long.MAX_VALUE);
        assertEquals(
                IntStream.range(0, times.size())
                        .boxed()
                        .sorted(Comparator.comparing(times::get))
                        .toList(),
                happened,
                "seed " + seed);
    }

    @Test
    void actionsRunInOrderBeforeTheEventsOfTheirTime() {
        schedule(7, "event");
        schedule(6, "earlier");
        loop.plan(7, () -> happened.add("first"));
        loop.plan(7, () -> happened.add("second"));
        run(7);
        assertEquals(List.of("earlier", "first", "second", "event"), happened);
    }

    @Test
    void eventAtTheEndOfTimeStaysPending() {
        schedule(Long.MAX_VALUE, "never");
        schedule(0, "now");
        assertEquals(RunEnd.REACHED, run(Long.MAX_VALUE));
        assertEquals(List.of("now"), happened);
        assertEquals(1, loop.pending());
    }

    @Test
    void pendingEventsAreVisitedEarliestFirst() {
        List.of(5L, 1L, 4L, 2L, 3L).forEach(at -> schedule(at, at));
        loop.forEachPending(happened::add);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), happened);
    }
}
