package com.example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.programs.ActiveFault;
import dev.orrery.programs.Node;
import dev.orrery.programs.PostgresNode;
import dev.orrery.programs.RandomFaults;
import dev.orrery.programs.Sim;
import dev.orrery.scenarios.run.FinishedRun;
import dev.orrery.sim.random.Seed;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.postgresql.Driver;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** The installed PostgreSQL and Redis under faults, with pgjdbc and Jedis. All runs have seed 0 unless they name another. */
public final class RealServerTrials {
    private static final String URL = "jdbc:postgresql://db/postgres?user=postgres&socketTimeout=5";

    /** Each node has its own session. */
    private static Connection session;

    private static FinishedRun run(Sim.Test test) {
        return Sim.run(new Seed(0), test);
    }

    private static PostgresNode start(Sim sim, String... settings) {
        PostgresNode db = sim.postgres("db", settings).sql("orders.sql");
        sim.await(() -> db.printed("ready to accept connections"));
        return db;
    }

    /** Executes a statement, and returns its first value. */
    private static String query(String sql) throws SQLException {
        if (session == null || session.isClosed()) {
            session = new Driver().connect(URL, new Properties());
        }
        try (Statement statement = session.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet rows = statement.getResultSet();
            return rows.next() ? rows.getString(1) : "";
        }
    }

    private static String ordersAfterAPowerCut(String setting) {
        String[] count = new String[1];
        run(sim -> {
            Node db = start(sim, setting);
            for (int i = 0; i < 20; i++) {
                sim.call(() -> query("insert into orders default values"));
            }
            sim.powerCut(db).close();
            sim.await(() -> db.printed("ready to accept connections"));
            count[0] = sim.start("reader").call(() -> query("select count(*) from orders"));
        });
        return count[0];
    }

    @Test
    void committedRowsSurviveAPowerCut() {
        assertEquals("20", ordersAfterAPowerCut("synchronous_commit=on"));
    }

    @Test
    void asynchronousCommitsDoNot() {
        assertTrue(Integer.parseInt(ordersAfterAPowerCut("synchronous_commit=off")) < 20);
    }

    @Test
    void failedSyncStopsPostgres() {
        run(sim -> {
            Node db = start(sim);
            sim.failSyncs(db);
            assertThrows(SQLException.class, () -> sim.call(() -> query("insert into orders default values")));
            assertTrue(db.log().toString().contains("Input/output error"), db.log()::toString);
        });
    }

    @Test
    void fullDiskRejectsAnInsertUntilThereIsRoom() {
        run(sim -> {
            Node db = start(sim);
            sim.call(() -> query("select 1"));
            ActiveFault full = sim.fillDisk(db);
            SQLException rejected =
                    assertThrows(SQLException.class, () -> sim.call(() -> query("insert into orders default values")));
            assertTrue(rejected.getMessage().contains("No space left on device"), rejected::toString);
            full.close();
            sim.call(() -> query("insert into orders default values"));
        });
    }

    @Test
    void keepAliveReleasesTheLockOfAClientThatLostPower() {
        run(sim -> {
            start(sim, "tcp_keepalives_idle=10", "tcp_keepalives_interval=2", "tcp_keepalives_count=3");
            Node holder = sim.start("holder");
            assertEquals("t", holder.call(() -> query("select pg_try_advisory_lock(1)")));
            sim.powerCut(holder);
            sim.sleep(ofSeconds(15));
            assertEquals("f", sim.call(() -> query("select pg_try_advisory_lock(1)")));
            sim.sleep(ofSeconds(2));
            assertEquals("t", sim.call(() -> query("select pg_try_advisory_lock(1)")));
        });
    }

    @Test
    void statementTimeoutUsesVirtualTime() {
        run(sim -> {
            start(sim, "statement_timeout=3s");
            Duration before = sim.now();
            assertThrows(SQLException.class, () -> sim.call(() -> query("select pg_sleep(3600)")));
            assertEquals(3, sim.now().minus(before).toSeconds());
        });
    }

    @Test
    void noCommitIsLostUnderRandomFaults() {
        for (int seed = 0; seed < Integer.getInteger("seeds", 5); seed++) {
            Sim.run(new Seed(seed), sim -> {
                Node db = start(sim);
                Node client = sim.start("client");
                ActiveFault faults = sim.startRandomFaults(
                        RandomFaults.kills(db),
                        RandomFaults.powerCuts(db),
                        RandomFaults.pauses(db),
                        RandomFaults.partitions(db, client));
                int committed = 0;
                for (; sim.now().toSeconds() < 20; sim.sleep(ofMillis(100))) {
                    committed += client.call(RealServerTrials::tryInsert) ? 1 : 0;
                }
                faults.close();
                int least = committed;
                sim.await(() -> Integer.parseInt(client.call(() -> query("select count(*) from orders"))) >= least);
            });
        }
    }

    private static boolean tryInsert() {
        try {
            return query("insert into orders default values").isEmpty();
        } catch (SQLException unknown) {
            return false;
        }
    }

    @Test
    void redisExpiresAKeyAfterAClockJump() {
        FinishedRun run = run(sim -> {
            Node cache = sim.redis("cache");
            sim.await(() -> cache.printed("Ready to accept connections"));
            sim.run(() -> new Jedis("cache", 6379)
                    .set("key", "x".repeat(1_000_000), SetParams.setParams().ex(60)));
            assertEquals(
                    1_000_000,
                    sim.call(() -> new Jedis("cache", 6379).get("key").length()));
            sim.shiftClock(cache, ofSeconds(61));
            assertFalse(sim.call(() -> new Jedis("cache", 6379).exists("key")));
        });
        assertTrue(run.result().versions().binaries().get(0).version().contains("server v="));
    }

    @Test
    void wrongConfigurationFailsWithTheServersMessage() {
        AssertionError failure = assertThrows(
                AssertionError.class,
                () -> run(sim -> {
                    sim.redis("cache", "apendonly yes");
                    sim.sleep(ofSeconds(1));
                }));
        assertTrue(failure.getMessage().contains("Bad directive"), failure::toString);
    }

    @Test
    void faultOnAnotherNodeExplainsNoCrash() {
        AssertionError crash = assertThrows(
                AssertionError.class,
                () -> run(sim -> {
                    Node other = sim.redis("r");
                    sim.sleep(ofSeconds(1));
                    sim.pause(other).close();
                    sim.command("t", "sh", "-c", "sleep 1; kill -SEGV $$");
                    sim.sleep(ofSeconds(9));
                }));

        assertTrue(crash.getMessage().contains("139"), crash.getMessage());
    }

    @Test
    void clientMayCrashWhileItsServerIsDown() {
        FinishedRun run = run(sim -> {
            Node server = sim.redis("r");
            sim.command("t", "sh", "-ec", "while sleep 1; do redis-cli -h r ping; done");
            sim.sleep(ofSeconds(2));
            sim.kill(server);
            sim.sleep(ofSeconds(5));
            sim.restart(server);
            sim.sleep(ofSeconds(5));
        });

        assertTrue(run.result().outcome().expected());
    }
}
