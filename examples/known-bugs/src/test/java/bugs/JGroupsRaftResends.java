package bugs;

import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import java.time.Duration;

/** jgroups-raft, resends: Under continuous load a lagging follower never catches up, so one more crash blocks all writes. */
final class JGroupsRaftResends {
    @SimulationTest(seeds = 1, regressions = 1)
    void followerCatchesUp(Trial trial) {
        trial.servers(3, Program.server((self, servers) -> JGroupsRaft259.serve(self, servers, 1_000)))
                .clients(3, Program.client(JGroupsRaft259.Client::new))
                .mix("write", 1)
                .rate(20)
                .faults("[{kill: {disk: keep, restart-after: 1s..4s}, every: 2s..6s}]")
                .run(Duration.ofSeconds(40));
    }
}
