package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import java.time.Duration;
import java.util.List;
import org.apache.log4j.BasicConfigurator;
import org.apache.log4j.Level;
import org.apache.log4j.Logger;

/** ZOOKEEPER-3642: A follower does not save a snapshot if its sender crashes right after sending it, and lacks that data after a restart. */
final class ZooKeeper3642 {
    @SimulationTest(seeds = 1, regressions = 7)
    void readsAreLinearizable(Trial trial) {
        trial.roles("leader", "sender")
                .servers(
                        3,
                        Program.server(ZooKeeper3642::serve)
                                .role("leader", "- LEADING")
                                .role("sender", "Sending snapshot"))
                .clients(3, Program.client(ZooKeeper4925.Client::new))
                .rate(30)
                .set("workload.keys.count", "50")
                .yaml("""
                        faults:
                          - {kill: {disk: keep, restart-after: 500ms..2s}, every: 500ms..2s}
                          - {kill: {target: {reporter: true}, disk: keep, restart-after: 500ms}, when: {role: sender, after: 0s..10us, times: 10}}
                        """)
                .run(Duration.ofSeconds(16));
    }

    static void serve(String self, List<String> servers) throws Exception {
        // Without settings, log4j prints nothing.
        BasicConfigurator.configure();
        Logger.getRootLogger().setLevel(Level.INFO);
        ZooKeeper4925.serve(self, servers);
    }
}
