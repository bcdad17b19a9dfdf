import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;
import java.util.List;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.config.Config;

class RedissonTest {
    /** Each node has its own copy of this field. */
    static RLock lock;

    static void connect() {
        Config config = new Config();
        config.useSentinelServers().setMasterName("main").addSentinelAddress("redis://s:26379").setCheckSentinelsList(false);
        lock = Redisson.create(config).getLock("job");
    }

    @SimulationTest(seeds = 5)
    void lockSurvivesAFailover(Sim sim) {
        Node r1 = sim.redis("r1"), r2 = sim.redis("r2", "replicaof r1 6379"), r3 = sim.redis("r3", "replicaof r1 6379");
        Node s = sim.sentinel("s", "sentinel monitor main r1 6379 1", "sentinel down-after-milliseconds main 2000");
        sim.sleep(ofSeconds(11));   // Sentinel discovers the replicas
        Node a = sim.start("a"), b = sim.start("b");
        List.of(a, b).forEach(client -> client.run(RedissonTest::connect));

        sim.partition(List.of(r1, r2, a), List.of(r3, s, b));
        assertTrue(a.call(() -> lock.tryLock()));
        sim.await(() -> b.printed("has been changed"));
        assertFalse(b.call(() -> lock.tryLock()), "a and b both hold the lock");
    }

    @SimulationTest(seeds = 5)
    void lockSurvivesACrashOfThePrimary(Sim sim) {
        Node r1 = sim.redis("r1"), r2 = sim.redis("r2", "replicaof r1 6379");
        Node s = sim.sentinel("s", "sentinel monitor main r1 6379 1", "sentinel down-after-milliseconds main 2000");
        sim.sleep(ofSeconds(11));
        Node a = sim.start("a"), b = sim.start("b");
        List.of(a, b).forEach(client -> client.run(RedissonTest::connect));

        assertTrue(a.call(() -> lock.tryLock()));
        sim.kill(r1);
        sim.await(() -> b.printed("has been changed"));
        assertFalse(b.call(() -> lock.tryLock()), "a and b both hold the lock");
    }
}
