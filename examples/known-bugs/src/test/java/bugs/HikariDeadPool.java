package bugs;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import dev.orrery.junit.SimulationTest;
import dev.orrery.programs.Node;
import dev.orrery.programs.Sim;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;

/** HikariCP with H2: After the database restarts, a pool under steady load keeps its broken connections, so all queries fail. */
final class HikariDeadPool {
    private static final String SUCCEEDED = "query succeeded";

    @SimulationTest(seeds = 1)
    void poolRecoversAfterARestart(Sim sim) {
        Node db = sim.start("db", Server.class, "-tcp", "-tcpAllowOthers", "-ifNotExists");
        sim.await(() -> db.printed("TCP server running"));
        Node app = sim.start("app", HikariDeadPool::queryForever);
        sim.await(() -> app.printed(SUCCEEDED));

        sim.kill(db);
        sim.sleep(ofSeconds(1));
        sim.restart(db);

        sim.eventually(ofSeconds(30), () -> app.log().getLast().text().equals(SUCCEEDED));
    }

    private static void queryForever() throws InterruptedException {
        HikariDataSource pool = pool("db");
        while (true) {
            System.out.println(query(pool));
        }
    }

    /** The same steps without a simulation, with a real H2 process on the loopback interface. */
    @Test
    void poolRecoversAfterARestartOfARealProcess() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Process db = startRealDatabase(port);
        db.inputReader().readLine();
        try (HikariDataSource pool = pool("127.0.0.1:" + port)) {
            assertEquals(SUCCEEDED, query(pool));

            db.destroyForcibly().waitFor();
            db = startRealDatabase(port);
            while (db.isAlive() && !db.inputReader().ready()) {
                query(pool);
            }

            String last = "";
            for (int i = 0; i < 50 && !last.equals(SUCCEEDED); i++) {
                last = query(pool);
            }
            assertEquals(SUCCEEDED, last);
        } finally {
            db.destroyForcibly();
        }
    }

    /** Starts H2, which prints a line as soon as it listens. */
    private static Process startRealDatabase(int port) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String jar = Path.of(Server.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        return new ProcessBuilder(
                        java, "-Dh2.bindAddress=127.0.0.1", "-cp", jar, Server.class.getName(),
                        "-tcp", "-ifNotExists", "-tcpPort", Integer.toString(port))
                .start();
    }

    private static HikariDataSource pool(String host) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:h2:tcp://" + host + "/mem:app");
        return pool;
    }

    /** Runs a query after a pause. HikariCP validates a connection only if it has been idle for 500 ms. */
    private static String query(HikariDataSource pool) throws InterruptedException {
        Thread.sleep(Long.getLong("pause", 100));
        try (Connection connection = pool.getConnection()) {
            connection.createStatement().execute("select 1");
            return SUCCEEDED;
        } catch (SQLException failed) {
            return "query failed with error " + failed.getErrorCode();
        }
    }
}
