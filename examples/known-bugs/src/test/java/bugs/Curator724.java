package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.server.ZooKeeperServerMain;

/** CURATOR-724: After ZooKeeper restarts with an empty disk, no service becomes leader again. */
final class Curator724 {
    /** n1 is ZooKeeper, and the others are services, of which one leads and answers. */
    @SimulationTest(seeds = 1)
    void serviceLeadsAgain(Trial trial) {
        trial.servers(3, Program.server((self, all) -> serve(self)))
                .clients(2, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .rate(10)
                .faults("[{kill: {target: {nodes: [n1]}, disk: wipe, restart-after: 500ms}, every: 2s..8s}]")
                .run(Duration.ofSeconds(20));
    }

    static void serve(String self) throws Exception {
        if (self.equals("n1")) {
            ZooKeeperServerMain.main(new String[] {"2181", "data"});
            return;
        }
        CuratorFramework curator = CuratorFrameworkFactory.newClient("n1:2181", 2_000, 1_000, new RetryForever(200));
        curator.start();
        LeaderLatch latch = new LeaderLatch(curator, "/leader", self);
        latch.start();
        try (ServerSocket server = new ServerSocket(7000)) {
            while (true) {
                try (Socket client = server.accept()) {
                    String line = reader(client).readLine();
                    new PrintWriter(client.getOutputStream(), true).println(latch.hasLeadership() ? line : "");
                } catch (IOException broken) {
                    // The client tries again.
                }
            }
        }
    }

    static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    static final class Client implements ProgramClients.Calls {
        Client(List<String> servers) {}

        @Override
        public Object call(String f, Object key, Object value) throws IOException {
            for (String service : List.of("n2", "n3")) {
                try (Socket socket = new Socket(service, 7000)) {
                    new PrintWriter(socket.getOutputStream(), true).println(value);
                    String answer = reader(socket).readLine();
                    if (answer != null && !answer.isEmpty()) {
                        return answer;
                    }
                }
            }
            throw new IOException("no service leads");
        }
    }
}
