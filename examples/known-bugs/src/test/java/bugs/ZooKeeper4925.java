package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** ZOOKEEPER-4925: A follower permanently misses writes if it syncs from a leader that had also missed them earlier. */
final class ZooKeeper4925 {
    @SimulationTest(seeds = 1, regressions = 1)
    void readsAreLinearizable(Trial trial) {
        trial.roles("leader", "looking")
                .servers(
                        5,
                        Program.server(ZooKeeper4925::serve)
                                .role("leader", "- LEADING")
                                .role("looking", "- LOOKING"))
                .clients(5, Program.client(Client::new))
                .rate(40)
                .set("workload.keys.count", "200")
                .yaml("""
                        faults:
                          - {partition: {}, every: 9s..11s, for: 6s..9s}
                          - {partition: {}, every: 6s..9s, for: 2s..4s}
                          - {partition: {target: {role: leader}}, every: 7s..10s, for: 2s..4s}
                        """)
                .run(Duration.ofSeconds(45));
    }

    static void serve(String self, List<String> servers) throws Exception {
        StringBuilder settings = new StringBuilder(
                "tickTime=300\ninitLimit=10\nsyncLimit=4\ndataDir=data\nclientPort=2181\nadmin.enableServer=false\n");
        for (String server : servers) {
            settings.append("server." + server.substring(1) + "=" + server + ":2888:3888\n");
        }
        Files.createDirectories(Path.of("data"));
        Files.writeString(Path.of("data/myid"), self.substring(1));
        Files.writeString(Path.of("zoo.cfg"), settings);
        QuorumPeerMain.main(new String[] {"zoo.cfg"});
    }

    /** A client that stays with one server. */
    static final class Client implements ProgramClients.Calls {
        private final ZooKeeper zooKeeper;

        Client(List<String> servers) throws IOException {
            int number = Integer.parseInt(System.getenv("HOSTNAME").substring(1));
            zooKeeper = new ZooKeeper(servers.get((number - 1) % servers.size()) + ":2181", 4_000, event -> {});
        }

        @Override
        public Object call(String f, Object key, Object value) throws Exception {
            try {
                // A write makes the server catch up before it reads, even one that is rejected.
                zooKeeper.create("/sync", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            } catch (KeeperException.NodeExistsException expected) {
                // Only the first one succeeds.
            }
            if (f.equals("write")) {
                set("/" + key, value.toString());
                return null;
            }
            try {
                return Long.valueOf(new String(zooKeeper.getData("/" + key, false, null), StandardCharsets.UTF_8));
            } catch (KeeperException.NoNodeException missing) {
                return null;
            }
        }

        private void set(String path, String text) throws Exception {
            byte[] data = text.getBytes(StandardCharsets.UTF_8);
            try {
                zooKeeper.setData(path, data, -1);
            } catch (KeeperException.NoNodeException missing) {
                zooKeeper.create(path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
    }
}
