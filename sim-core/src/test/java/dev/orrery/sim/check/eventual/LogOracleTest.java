package dev.orrery.sim.check.eventual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.sim.check.CheckResult;
import dev.orrery.sim.check.CheckResult.Outcome;
import dev.orrery.sim.history.History;
import dev.orrery.sim.history.Keyword;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The check of logs agrees on small random histories with its definition, written down pair by pair. */
@Tag("seeds")
class LogOracleTest {
    private static final int HISTORIES = Boolean.getBoolean("orrery.allSeeds") ? 4_000 : 800;
    private static final int CLIENTS = 2;

    /** A message that a client sent or polled. */
    private record Seen(int client, boolean polled, long offset, long value) {}

    private final List<Seen> seen = new ArrayList<>();
    private History history = new History();

    @Test
    void polledLogs() {
        int kept = 0;
        int decided = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            record(new Random(seed));
            CheckResult result = EventualCheck.ofLogs().check(history);
            if (result.outcome() != Outcome.INCONCLUSIVE) {
                boolean expected = isInOrder();
                assertEquals(
                        expected ? Outcome.PASS : Outcome.FAIL,
                        result.outcome(),
                        "seed " + seed + ": " + history.operations() + " " + result.message());
                decided++;
                kept += expected ? 1 : 0;
            }
        }
        assertTrue(decided > HISTORIES / 2, "only " + decided + " were decided");
        assertTrue(kept > decided / 10 && kept < decided * 9 / 10, kept + " of " + decided + " were kept");
    }

    private void record(Random random) {
        history = new History();
        seen.clear();
        List<Long> log = new ArrayList<>();
        int[] next = new int[CLIENTS];
        for (int step = 0; step < 8; step++) {
            int client = random.nextInt(CLIENTS);
            if (step < 6 && random.nextBoolean()) {
                long value = 10L + step;
                log.add(value);
                long offset = log.size() - (random.nextInt(20) == 0 ? 2L : 1L);
                seen.add(new Seen(client, false, offset, value));
                complete(client, "send", List.of("send", "k", value), List.of("send", "k", List.of(offset, value)));
            } else {
                poll(random, client, log, next);
            }
        }
        for (int client = 0; client < CLIENTS; client++) {
            poll(random, client, log, next);
        }
    }

    /** Polls the next messages, with an occasional mistake. */
    private void poll(Random random, int client, List<Long> log, int[] next) {
        List<List<Long>> messages = new ArrayList<>();
        for (int offset = next[client]; offset < log.size(); offset++) {
            messages.add(List.of((long) offset, log.get(offset)));
        }
        if (random.nextInt(12) == 0 && !messages.isEmpty()) {
            List<Long> moved = messages.remove(random.nextInt(messages.size()));
            if (random.nextBoolean()) {
                messages.add(moved);
            }
        }
        next[client] = log.size();
        messages.forEach(message -> seen.add(new Seen(client, true, message.get(0), message.get(1))));
        complete(client, "poll", List.of("poll"), List.of("poll", Map.of("k", messages)));
    }

    private void complete(int client, String f, List<?> asked, List<?> answer) {
        int at = history.size();
        List<Object> question = new ArrayList<>(asked);
        question.set(0, new Keyword(f));
        history.ok(history.invoke(client, f, null, List.of(question), at, at), List.of(answer), at);
    }

    private boolean isInOrder() {
        for (Seen one : seen) {
            for (Seen other : seen) {
                if ((one.offset() == other.offset()) != (one.value() == other.value())) {
                    return false;
                }
            }
            boolean isPolled = seen.stream().anyMatch(other -> other.polled() && other.offset() == one.offset());
            if (!isPolled) {
                return false;
            }
        }
        for (int i = 0; i < seen.size(); i++) {
            Seen one = seen.get(i);
            for (Seen next : seen.subList(i + 1, seen.size())) {
                if (next.client() == one.client() && next.polled() == one.polled()) {
                    boolean skips = seen.stream()
                            .anyMatch(other -> other.offset() > one.offset() && other.offset() < next.offset());
                    if (next.offset() <= one.offset() || (one.polled() && skips)) {
                        return false;
                    }
                    break;
                }
            }
        }
        return true;
    }
}
