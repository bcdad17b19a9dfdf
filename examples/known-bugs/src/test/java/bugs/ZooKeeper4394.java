package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.PrintedExceptions;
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

/** ZOOKEEPER-4394: A follower that joins while clients are writing fails with a NullPointerException. */
final class ZooKeeper4394 {
    @SimulationTest(seeds = 1)
    void followerJoinsWithoutAnException(Trial trial) {
        trial.servers(3, Program.server(ZooKeeper4394::serve))
                .clients(8, Program.client(Client::new))
                .mix("write", 1)
                .rate(600)
                .faults("[{partition: {}, every: 1s..3s, for: 1s}]")
                .invariant(() ->
                        new PrintedExceptions("java.io.", "java.net.", "java.lang.Exception", "java.lang.Interrupted"))
                .run(Duration.ofSeconds(6));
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

    static final class Client implements ProgramClients.Calls {
        private final ZooKeeper zooKeeper;

        Client(List<String> servers) throws IOException {
            zooKeeper = new ZooKeeper(String.join(":2181,", servers) + ":2181", 4_000, event -> {});
        }

        @Override
        public Object call(String f, Object key, Object value) throws Exception {
            byte[] data = value.toString().getBytes(StandardCharsets.UTF_8);
            try {
                zooKeeper.setData("/" + key, data, -1);
            } catch (KeeperException.NoNodeException missing) {
                zooKeeper.create("/" + key, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            return null;
        }
    }
}
