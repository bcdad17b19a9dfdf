package products;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.map.IMap;
import dev.orrery.junit.SimulationTest;
import dev.orrery.junit.Trial;
import dev.orrery.programs.Program;
import dev.orrery.programs.ProgramClients;
import dev.orrery.scenarios.result.RunResult;
import dev.orrery.sim.check.model.EchoModel;
import dev.orrery.sim.system.Invocation;
import java.time.Duration;
import java.util.List;

/** Hazelcast: two members that share a map, and their client. */
final class Hazelcast {
    @SimulationTest(seeds = 3)
    void survivesRandomFaults(Trial trial) {
        run(trial);
    }

    static RunResult run(Trial trial) {
        return trial.servers(2, Program.server(Hazelcast::serve))
                .clients(1, Program.client(Client::new))
                .workload(
                        (client, ordinal, random) -> new Invocation("echo", null, client + "-" + ordinal),
                        new EchoModel())
                .rate(10)
                .faults(
                        "[{kill: {restart-after: 1s}, at: 7s}, {partition: {}, at: 9s, for: 1s}, {pause: {}, at: 10s, for: 500ms}]")
                .run(Duration.ofSeconds(12))
                .result();
    }

    static void serve(String self, List<String> servers) {
        Config config = new Config();
        JoinConfig join = config.getNetworkConfig().getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(servers);
        com.hazelcast.core.Hazelcast.newHazelcastInstance(config);
    }

    static final class Client implements ProgramClients.Calls {
        private final IMap<Object, Object> map;

        Client(List<String> servers) {
            ClientConfig config = new ClientConfig();
            config.getNetworkConfig().setAddresses(servers);
            map = HazelcastClient.newHazelcastClient(config).getMap("notes");
        }

        @Override
        public Object call(String f, Object key, Object value) {
            map.set(value, value);
            return map.get(value);
        }
    }
}
