package products;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/** ZooKeeper: three servers, and Curator as their client. */
final class ZooKeeper {
    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(3, Program.server(ZooKeeper::serve))
                .clients(3, Program.client(Client::new))
                .faults(
                        "[{kill: {disk: lose-unsynced, restart-after: 1s}, at: 4s}, {partition: {}, at: 6s, for: 1s}, {pause: {}, at: 8s, for: 500ms}]")
                .run(Duration.ofSeconds(12))
                .result();
    }

    static void serve(String self, List<String> servers) throws Exception {
        StringBuilder settings = new StringBuilder(
                "tickTime=500\ninitLimit=10\nsyncLimit=4\ndataDir=data\nclientPort=2181\nadmin.enableServer=false\n");
        // A power cut can lose the first snapshot, which is empty. Without this setting, the server then never starts again.
        settings.append("snapshot.trust.empty=true\n");
        for (String server : servers) {
            settings.append("server." + server.substring(1) + "=" + server + ":2888:3888\n");
        }
        Files.createDirectories(Path.of("data"));
        Files.writeString(Path.of("data/myid"), self.substring(1));
        Files.writeString(Path.of("zoo.cfg"), settings);
        QuorumPeerMain.main(new String[] {"zoo.cfg"});
    }

    static final class Client implements ProgramClients.Calls {
        private final CuratorFramework curator;

        Client(List<String> servers) {
            // No retries: a write whose response was lost could be applied again, and overwrite a newer value.
            curator = CuratorFrameworkFactory.newClient(
                    String.join(":2181,", servers) + ":2181", 4_000, 2_000, new RetryNTimes(0, 0));
            curator.start();
        }

        @Override
        public Object call(String f, Object key, Object value) throws Exception {
            String path = "/" + key;
            if (f.equals("write")) {
                curator.create().orSetData().forPath(path, value.toString().getBytes(StandardCharsets.UTF_8));
                return null;
            }
            // Without this, a server may answer with older data.
            curator.sync().forPath(path);
            try {
                return Long.valueOf(new String(curator.getData().forPath(path), StandardCharsets.UTF_8));
            } catch (KeeperException.NoNodeException nothing) {
                return null;
            }
        }
    }
}
