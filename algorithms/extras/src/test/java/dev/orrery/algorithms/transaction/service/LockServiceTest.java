package dev.orrery.algorithms.transaction.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.algorithms.procedure.Procedure;
import dev.orrery.algorithms.transaction.lock.DeadlockPolicy;
import dev.orrery.algorithms.transaction.lock.TransactionId;
import dev.orrery.algorithms.transaction.service.LockAnswer.Granted;
import dev.orrery.algorithms.transaction.service.LockAnswer.Refused;
import dev.orrery.algorithms.transaction.service.LockAnswer.Waits;
import dev.orrery.algorithms.transaction.service.LockRequest.Acquire;
import dev.orrery.algorithms.transaction.service.LockRequest.NextToken;
import dev.orrery.algorithms.transaction.service.LockRequest.Release;
import dev.orrery.sim.node.NodeId;
import dev.orrery.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the replicated lock service as a state machine. */
@Tag("seeds")
final class LockServiceTest {
    private static final int SEEDS = Boolean.getBoolean("orrery.allSeeds") ? 30 : 5;

    private static final long LEASE = 100;

    private static TransactionId transaction(long age) {
        return new TransactionId(age, new NodeId(0, "t"), age);
    }

    private static LockRequest write(TransactionId transaction, long batch, long key) {
        return new Acquire(transaction, batch, List.of(Procedure.step("w", key, 1L)));
    }

    private static LockAnswer answer(LockService service, long session, LockRequest request) {
        Object answers = service.apply(LockService.LOCKS, session, List.of(request.toValue()));
        return LockAnswer.of(((List<?>) Objects.requireNonNull(answers)).get(0));
    }

    @Test
    void locksOfASilentSessionGoToOthersWithAGreaterToken() {
        LockService service = new LockService(DeadlockPolicy.DETECT, LEASE);
        Granted first = (Granted) answer(service, 1, write(transaction(1), 0, 5));
        assertEquals(new Waits(5L, Set.of(transaction(1))), answer(service, 2, write(transaction(2), 0, 5)));

        service.apply("tick", 0L, 60L);
        answer(service, 2, write(transaction(2), 0, 5));
        service.apply("tick", 0L, 60L);

        Granted second = (Granted) answer(service, 2, write(transaction(2), 0, 5));
        assertTrue(second.token() > first.token(), second + " after " + first);
        assertEquals(new Refused("lost lease", null, ""), answer(service, 1, write(transaction(1), 1, 6)));
    }

    /** A replica that was restored from a snapshot must continue exactly as the others. */
    @ParameterizedTest
    @EnumSource(DeadlockPolicy.class)
    void restoredReplicaGivesTheSameAnswers(DeadlockPolicy policy) {
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomStream random = new RandomStream(seed);
            LockService service = new LockService(policy, LEASE);
            LockService replica = new LockService(policy, LEASE);
            for (int i = 0; i < 150; i++) {
                if (random.below(10) == 0) {
                    replica = new LockService(policy, LEASE);
                    replica.restore(service.snapshot());
                }
                long session = random.below(3);
                List<Object> requests = new ArrayList<>();
                for (int each = random.below(3); each >= 0; each--) {
                    requests.add(request(random, session).toValue());
                }
                assertEquals(
                        service.apply(LockService.LOCKS, session, requests),
                        replica.apply(LockService.LOCKS, session, requests),
                        policy + ", seed " + seed);
                long elapsed = random.below(40);
                service.apply("tick", 0L, elapsed);
                replica.apply("tick", 0L, elapsed);
                assertArrayEquals(service.snapshot(), replica.snapshot(), policy + ", seed " + seed);
            }
        }
    }

    private static LockRequest request(RandomStream random, long session) {
        TransactionId transaction = transaction(3L * random.below(4) + session);
        long key = random.below(6);
        return switch (random.below(6)) {
            case 0 -> new Release(transaction);
            case 1 -> new NextToken();
            case 2 -> new Acquire(transaction, 0, List.of(Procedure.step("r", key, null)));
            case 3 -> new Acquire(transaction, 0, List.of(Procedure.step("rp", List.of(key, key + 2), null)));
            default -> write(transaction, random.below(2), key);
        };
    }
}
