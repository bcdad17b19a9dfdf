import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;
import io.lettuce.core.RedisClient;
import redis.clients.jedis.Jedis;

class CacheTest {
    @SimulationTest(seeds = 5)
    void syncedWriteSurvivesAPowerCut(Sim sim) {
        Node cache = sim.redis("cache", "appendonly yes", "appendfsync always");
        sim.await(() -> cache.printed("Ready to accept connections"));
        sim.run(() -> new Jedis("cache", 6379).set("greeting", "hello"));

        sim.powerCut(cache);
        sim.restart(cache);

        sim.await(() -> cache.printed("Ready to accept connections"));
        assertEquals("hello", sim.call(() -> RedisClient.create("redis://cache").connect().sync().get("greeting")));
    }
}
