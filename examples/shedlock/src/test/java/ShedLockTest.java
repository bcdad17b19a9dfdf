import static dev.orrery.programs.RandomFaults.*;
import static java.time.Duration.*;

import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.*;
import net.javacrumbs.shedlock.core.*;
import net.javacrumbs.shedlock.provider.jdbc.JdbcLockProvider;

class ShedLockTest {
    @SimulationTest(seeds = 10)
    void oneTaskAtATime(Sim sim) {
        Node db = sim.start("db", org.h2.tools.Server.class, "-tcp", "-tcpAllowOthers", "-ifNotExists");
        sim.await(() -> db.printed("TCP server running"));
        Node a = sim.start("a", ShedLockTest::schedule), b = sim.start("b", ShedLockTest::schedule);
        sim.sleep(ofSeconds(1));
        sim.randomFaults(ofSeconds(30), kills(a, b), pauses(a, b), partitions(a, b, db));
    }

    static void schedule() throws Throwable {
        var pool = org.h2.jdbcx.JdbcConnectionPool.create("jdbc:h2:tcp://db/./app;DB_CLOSE_DELAY=-1", "sa", "");
        pool.getConnection().createStatement().execute("create table if not exists shedlock"
                + "(name varchar primary key, lock_until timestamp, locked_at timestamp, locked_by varchar)");
        var locks = new DefaultLockingTaskExecutor(new JdbcLockProvider(pool));
        for (var lease = ofSeconds(Long.getLong("lease", 5)); ; Thread.sleep(300)) {
            var lock = new LockConfiguration(java.time.Instant.now(), "task", lease, ZERO);
            locks.executeWithLock((LockingTaskExecutor.Task) () -> Expect.exclusive("task", () -> Thread.sleep(500)), lock);
        }
    }
}
